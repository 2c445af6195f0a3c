// Automatic instrumentation with its default settings, for `node --require`. The services know nothing of it.
// Spans go to the file $TRACES, as OTLP JSON. The name of the service is $OTEL_SERVICE_NAME.
const {appendFileSync} = require("node:fs");
const {createRequire} = require("node:module");

const load = createRequire(__filename);
const {BatchSpanProcessor, NodeTracerProvider} = load("@opentelemetry/sdk-trace-node");
const {JsonTraceSerializer} = load("@opentelemetry/otlp-transformer");
const {detectResources, envDetector} = load("@opentelemetry/resources");

const exporter = {
  /** @param {unknown[]} spans @param {(result: {code: number}) => void} done */
  export(spans, done) {
    appendFileSync(String(process.env.TRACES), Buffer.from(JsonTraceSerializer.serializeRequest(spans)) + "\n");
    done({code: 0});
  },
  async shutdown() {},
};
const provider = new NodeTracerProvider({resource: detectResources({detectors: [envDetector]}), spanProcessors: [new BatchSpanProcessor(exporter)]});
provider.register();
load("@opentelemetry/instrumentation").registerInstrumentations({instrumentations: [
  new (load("@opentelemetry/instrumentation-http").HttpInstrumentation)(),
  new (load("@opentelemetry/instrumentation-pg").PgInstrumentation)(),
  new (load("@opentelemetry/instrumentation-redis").RedisInstrumentation)(),
]});
process.on("SIGTERM", () => provider.shutdown().then(() => process.exit()));
