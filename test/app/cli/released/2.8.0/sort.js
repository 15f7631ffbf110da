export default () => ({ durationMs: 1000, publish: [{ routingKey: 'labels' }] });
