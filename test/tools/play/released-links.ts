/** Addresses that earlier releases of the playground wrote. */

/** Version 0.1.0: seed 7, the second cell of a matrix, `net_ticktime: 15s`. */
export const LINK_OF_0_1 =
  'play=7VLBTsMwDP0VK1zDWIcmpPzKOk1Z69GoaTJih22a-u-462AFwY0DB25W8t7ze7bPauc8KqMS-tnJdl5pRYi1Mk9aHZJjxiC_wXZogDrrPdyBhSp2HQYuQ4g1koFVstut40LDWCzei8e1YJA37KqW3SCypDJ0lpM7GjjDS8aMNIupxkSzOgvLC2jFKaOGnfWEa-jLMOJMGQDuhTb6GVkaaqy8TbiJwVzbFgPnEFPro62_0qiJew37vPWOmsFEipldeN60eLqJvjprpmlYmMX8QX6I497AYi5lFcPOpU4mMBiGfmg7bXUQW03MhBco5eHtGvqnTsQ2scgvaZSrGhtvCSwPLoTUOu8naWUr3CB4tKL5CbykD83JbGTN4xKUOatvl6DMZfq9VoxH_t0bKP6P4E8cQf8G';

/** Version 2.9.0: seed 4, the cell that freezes "b", `net_ticktime: 5s` as an edit, an imported file and a zoom. */
export const LINK_OF_2_9 =
  'play=zZHNasMwEIRfZZmzMCVpL_sqkSlyvKaq7RXVKjSt0bsXOYFcCr32tj-zH7PMhikuAsYck83dV1gXOBS5FjA0rMK0b7xqGsWYTsHR0HtVKa8lnucSm-bFvI4yRY0lJrX7UfduSb2e30JqlxuFwnQwR3NcFqZAtfe6hpLjlb0S7cLu6Xepo8dwyiLfwjQ4mlJmOtqOgsNnjqWI_mH-X1g1kRH87HDDgjfcqa0MLYCDweFGAGNoTcpgHA21uj06a-LHC2BsHh8XuYh58KmvqPUH&from=1&to=6';
