# Mutants of the rules of 4.3's channels and of what it is configured with; bench/mutants/table.ts says what the fields mean.

- rule: B4-10
  breaks: 'closes channels of 4.3 whose consumers hold a message for long'
  file: sim/catalog/versions/behaviours/channels.ts
  original: "read(true, 'v4.3.5'), }, }), /** True: a setting lets"
  replacement: "read(false, 'v4.3.5'), }, }), /** True: a setting lets"
  noticed_by: { file: test/rabbitmq/node/versions/deprecated.test.ts, test: 'B4-10: a consumer of a classic queue' }

- rule: C4-26
  breaks: 'lets clients into 4.3 that ask for small frames'
  file: sim/catalog/versions/behaviours/settings.ts
  original: "'4.3': read(8_192,"
  replacement: "'4.3': read(null,"
  noticed_by: { file: test/rabbitmq/node/versions/channels.test.ts, test: '4.3 refuses a client with a frame_max of 4096 bytes' }

- rule: C4-26
  breaks: 'takes messages in 4.3 that only 3.10 takes'
  file: sim/catalog/versions/behaviours/settings.ts
  original: "'4.3': read(16_777_216,"
  replacement: "'4.3': read(134_217_728,"
  noticed_by: { file: test/rabbitmq/node/versions/channels.test.ts, test: 'of more than 16 MiB' }
