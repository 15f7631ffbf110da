// A publisher and a consumer that survive failovers, with amqp091-go.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const timeout = 10 * time.Second

var (
	urls   = strings.Split(os.Getenv("AMQP_URLS"), ",")
	buffer = make(chan string, 10_000)
	// Left the buffer, but is not confirmed yet. The next connection republishes it.
	pending string
)

func publish(channel *amqp.Channel) error {
	confirms := channel.NotifyPublish(make(chan amqp.Confirmation, 1))
	returns := channel.NotifyReturn(make(chan amqp.Return, 1))
	if err := channel.Confirm(false); err != nil {
		return err
	}
	for {
		if pending == "" {
			pending = <-buffer
		}
		message := amqp.Publishing{MessageId: pending, DeliveryMode: amqp.Persistent, Body: []byte(pending)}
		if err := channel.PublishWithContext(context.Background(), "", "orders", true, false, message); err != nil {
			return err
		}
		select {
		case confirm := <-confirms:
			// A lost connection closes the Go channel, which reads as a confirm without Ack.
			if !confirm.Ack || len(returns) > 0 {
				return errors.New("no queue took the message")
			}
			pending = ""
		case <-time.After(timeout):
			return errors.New("no confirm in time")
		}
	}
}

func consume(channel *amqp.Channel) error {
	quorum := amqp.Table{"x-queue-type": "quorum"}
	if _, err := channel.QueueDeclare("orders", true, false, false, false, quorum); err != nil {
		return err
	}
	if err := channel.Qos(10, 0, false); err != nil {
		return err
	}
	deliveries, err := channel.Consume("orders", "", false, false, false, false, nil)
	if err != nil {
		return err
	}
	for delivery := range deliveries {
		fmt.Printf("processed %s\n", delivery.Body)
		if err := delivery.Ack(false); err != nil {
			return err
		}
	}
	return errors.New("the consumer was cancelled, or its channel closed")
}

func runOn(url, name string, work func(*amqp.Channel) error) error {
	connection, err := amqp.DialConfig(url, amqp.Config{
		Heartbeat:  10 * time.Second,
		Dial:       amqp.DefaultDial(timeout),
		Properties: amqp.Table{"connection_name": name},
	})
	if err != nil {
		return err
	}
	// An unreachable node never answers, so do not wait for it.
	defer func() { go connection.Close() }()
	channel, err := connection.Channel()
	if err != nil {
		return err
	}
	return work(channel)
}

// After any failure, starts the work again on the next node.
func stayConnected(name string, work func(*amqp.Channel) error) {
	for node := 0; ; node = (node + 1) % len(urls) {
		log.Printf("%s: %v", name, runOn(urls[node], name, work))
		time.Sleep(time.Second)
	}
}

func main() {
	go stayConnected("shop", publish)
	go stayConnected("warehouse", consume)
	for number := 1; ; number++ {
		select {
		case buffer <- fmt.Sprint("order-", number):
		default:
			log.Print("the buffer is full")
		}
		time.Sleep(100 * time.Millisecond)
	}
}
