"""aio-pika's robust connection with its defaults. Publishes and handlers run concurrently."""
import asyncio

import aio_pika

import driver


async def take_turn(exchange, number):
    message = aio_pika.Message(driver.build_text(number).encode(), delivery_mode=2)
    try:
        await exchange.publish(message, "work")
        driver.report(f"accepted #{number}")
    except (Exception, asyncio.CancelledError) as error:
        driver.report(f"failed #{number} {type(error).__name__}")


async def run_publisher():
    connection = await aio_pika.connect_robust(driver.URL)
    channel = await connection.channel(publisher_confirms=driver.CONFIRMS)
    start = await asyncio.to_thread(driver.read_start)
    async with asyncio.TaskGroup() as turns:
        for number in range(driver.MESSAGES):
            await asyncio.sleep(driver.find_wait(start + number * driver.TURN_S))
            turns.create_task(take_turn(channel.default_exchange, number))
    await asyncio.Future()


async def receive(message):
    await asyncio.sleep(driver.HANDLER_S)
    driver.report(f"processed {message.body.decode()}")
    if not driver.IS_AUTO_ACK:
        await message.ack()


async def run_consumer():
    await asyncio.sleep(driver.find_wait(driver.read_start()))
    connection = await aio_pika.connect_robust(driver.URL)
    channel = await connection.channel()
    if not driver.IS_AUTO_ACK:
        await channel.set_qos(prefetch_count=driver.PREFETCH)
    queue = await channel.declare_queue("work", durable=True)
    await queue.consume(receive, no_ack=driver.IS_AUTO_ACK)
    await asyncio.Future()


asyncio.run(run_publisher() if driver.IS_PUBLISHER else run_consumer())
