/**
 * Serial numbers for published messages, unique in a cluster for its whole life. RabbitMQ uses random GUIDs instead.
 */
export class MessageSerials {
  private last = 0;

  next(): number {
    return ++this.last;
  }
}
