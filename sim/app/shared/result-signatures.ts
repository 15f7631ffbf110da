/**
 * Recognises Watership's reports and results, including those of earlier releases. A signature must not match what
 * other programs write in the same format: a missed result only costs a backup, but a false match costs a file.
 * Patches have a checksum instead, because people write and edit them.
 */
import process from 'node:process';

/** The text chunk that marks a PNG picture. */
export const PNG_SIGNATURE = 'tEXtSoftware\0Watership';

const SIGNATURES: Readonly<Record<string, RegExp>> = {
  page: /^<!doctype html>\s*<html lang="en">\s*<head>[^]{0,99}default-src &#39;none[^]{0,2000}<style>\s*:root\{color-scheme/,
  svg: /^<svg [^]*>Simulated with Watership /,
  png: new RegExp(`^.PNG[^]{0,40}${PNG_SIGNATURE}`),
  json: /^\{"(?:watership_(?:test|find)":|answer":\{"verdict":)/,
  runResult: /^\{"format":\d+,"(?:scenario|about)":.*"headline":\{"label":/,
  junit: /^<\?xml .*\n<testsuites name="watership[ "]/,
  sarif: /^\{\n "\$schema": ".*sarif[^]{0,200}"name": "watership/i,
  tap: /^TAP version 14\n1\.\.(?:0\b|\d+\n(?:not )?ok 1 - .*\.(?:ya?ml|json)\b)/,
  testSummary: /^(?: \S{1,3} \S|[.ox?!-]+\n)[^]*\n Scenarios {2}.*\(\d+\)\n(?: +[A-Z]\w+ {2}.*\n)*$/,
  annotations: /^(?:::(?:error|warning|notice) (?:file=[^,\n]+,line=\d+,col=\d+,)?title=[^,:\n]+::.*\n)+$/,
  trace: /^\{"time":"[\d.]+","record":"/,
  liveRecording: /^\{(?:"(?:version|seed|speed)":[^,]+,){3}"experiment":/,
  conformanceRecording: /^\{\n {2}"name": .*\n(?: {2}"description": .*\n)? {2}"broker": "RabbitMQ /,
  csv: /^series,at,count\n/,
  messages:
    /^message,messages,publisher,published_s,confirmed,queue,consumers,outcome,at_s,deliveries,redeliveries,processed,cause(?:,root)?\n/,
  vegaLite: /^\{\n "\$schema": ".*vega-lite.*\n "description": .*\n "title": \{\n {2}"text": ".*, seed -?\d+/,
  vegaLiteMap: /^\{\n "\$schema": ".*vega-lite.*\n "description": "Simulated with Watership /,
  perfetto: /^\{"displayTimeUnit":"ms","traceEvents":\[\n.*"args":\{"name":"scenario"\}/,
  jepsen: /^\{:index 0, :time \d+000, :process \S+, :type /,
  jepsenJson: /^\{"index":0,"time":\d+000,"process":/,
  mermaid: /^sequenceDiagram\n {2}participant p1 as /,
  openMetrics: /^# TYPE up gauge\nup\{instance="[^"]+",job="rabbitmq"\} /,
  // Simulated nodes boot just before the first second of 2026.
  brokerLog: /^2025-12-31 23:5\d:\d\d\.0+(?:\+00:00)? \[\w+\] <0\./,
};

/** `content` may be only the beginning of a large file. */
export function isResult(content: Buffer): boolean {
  const text = unzipBeginning(content).toString('latin1').replaceAll('\r\n', '\n');
  return Object.values(SIGNATURES).some((signature) => signature.test(text));
}

function unzipBeginning(content: Buffer): Buffer {
  if (content[0] !== 0x1f || content[1] !== 0x8b) return content;
  const { gunzipSync, constants } = process.getBuiltinModule('node:zlib');
  try {
    return gunzipSync(content.subarray(0, 1_024), { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return content;
  }
}
