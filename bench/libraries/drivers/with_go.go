// amqp091-go in an application that reconnects 1 s after an error or a cancel.
// `../messages/driver-process.ts` describes the settings and the output.
package main

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const turn = 50 * time.Millisecond

func readNumber(name string) int {
	number, _ := strconv.Atoi(os.Getenv(name))
	return number
}

func waitForStart() time.Time {
	var startMs int64
	fmt.Println("ready")
	fmt.Scan(&startMs)
	start := time.UnixMilli(startMs)
	time.Sleep(time.Until(start))
	return start
}

func stayConnected(use func(*amqp.Channel)) {
	for ; ; time.Sleep(time.Second) {
		connection, err := amqp.Dial(os.ExpandEnv("amqp://guest:guest@$HOST:$PORT/$VHOST"))
		if err != nil {
			continue
		}
		if channel, err := connection.Channel(); err == nil {
			use(channel)
		}
		connection.Close()
	}
}

func publish(channel *amqp.Channel, id int) {
	message := amqp.Publishing{DeliveryMode: amqp.Persistent, Body: []byte(fmt.Sprintf("#%-99d", id))}
	confirm, err := channel.PublishWithDeferredConfirmWithContext(context.Background(), "", "work", false, false, message)
	go func() {
		if err == nil && (confirm == nil || confirm.Wait()) {
			fmt.Printf("accepted #%d\n", id)
		} else {
			fmt.Printf("failed #%d %v\n", id, err)
		}
	}()
}

func runPublisher() {
	var current atomic.Pointer[amqp.Channel]
	go stayConnected(func(channel *amqp.Channel) {
		closed := channel.NotifyClose(make(chan *amqp.Error, 1))
		if readNumber("CONFIRMS") == 1 {
			channel.Confirm(false)
		}
		current.Store(channel)
		<-closed
	})
	for current.Load() == nil {
		time.Sleep(turn)
	}
	start := waitForStart()
	for id := 0; id < readNumber("MESSAGES"); id++ {
		time.Sleep(time.Until(start.Add(time.Duration(id) * turn)))
		publish(current.Load(), id)
	}
	select {}
}

func consume(channel *amqp.Channel) {
	isAutoAck := readNumber("AUTO_ACK") == 1
	if !isAutoAck {
		channel.Qos(readNumber("PREFETCH"), 0, false)
	}
	deliveries, err := channel.Consume("work", "", isAutoAck, false, false, false, nil)
	if err != nil {
		return
	}
	for delivery := range deliveries {
		time.Sleep(time.Duration(readNumber("HANDLER_MS")) * time.Millisecond)
		fmt.Printf("processed %s\n", delivery.Body)
		if !isAutoAck {
			delivery.Ack(false)
		}
	}
}

func main() {
	if os.Getenv("ROLE") == "publish" {
		runPublisher()
	}
	waitForStart()
	stayConnected(consume)
}
