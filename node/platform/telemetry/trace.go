// Package telemetry exports distributed traces of handoffs to an OpenTelemetry collector, if the operator configured
// one. A handoff is one trace, whose number is the handoff's own random number: so every node knows it without
// being told, after a restart, a network outage and days of waiting alike, and nothing more travels between
// them.
//
// A span says which balai did what, how long that took, and whether it worked.
// It holds no text that people wrote: an error sets the status, without its message.
package telemetry

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/sdk/resource"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// A Tracer sends spans to a collector. The nil tracer sends nothing and costs nothing. Use
// it from any goroutine.
type Tracer struct {
	provider *sdk.TracerProvider
	tracer   trace.Tracer
	exporter *watchedExporter
}

// Config names the collector and the node that reports to it.
type Config struct {
	Endpoint string // URL of a collector that takes OTLP over gRPC; empty: no traces
	Balai    string
	Version  string
	Roots    func() (*x509.CertPool, error) // for a collector that speaks TLS
	Log      *slog.Logger
}

// Check returns what is wrong with an endpoint; an empty one is valid.
func Check(endpoint string) error {
	if endpoint == "" {
		return nil
	}
	at, err := url.Parse(endpoint)
	if err != nil || at.Hostname() == "" || at.Port() == "" || at.Path != "" || at.User != nil {
		return errEndpoint
	}
	ip := net.ParseIP(at.Hostname())
	near := at.Hostname() == "localhost" || ip != nil && ip.IsLoopback()
	if at.Scheme != "https" && (at.Scheme != "http" || !near) {
		return errEndpoint
	}
	return nil
}

var errEndpoint = errors.New("must be https://host:port; plain http is only for this machine")

// How long a span may wait in the queue and in transit, how many may wait, and how long
// Close waits for the last two batches. An absent collector delays no work.
const (
	queueTimeout = time.Second
	sendTimeout  = 10 * time.Second // connecting counts, over a poor line too
	maxSpans     = 2048
	closeTimeout = 4 * time.Second
)

// New returns a tracer, nil without an endpoint. It connects in the background:
// a collector that is not there is no fault. Close ends it.
func New(c Config) (*Tracer, error) {
	if c.Endpoint == "" {
		return nil, nil
	}
	if err := Check(c.Endpoint); err != nil {
		return nil, fmt.Errorf("endpoint of traces: %w", err)
	}
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(err error) { c.Log.Debug("traces are not told", "err", err) }))
	exporter, err := newExporter(c)
	if err != nil {
		return nil, fmt.Errorf("traces: %w", err)
	}
	who := resource.NewSchemaless(
		attribute.String("service.name", "serasi"), attribute.String("service.version", c.Version), attribute.String("service.instance.id", c.Balai))
	p := sdk.NewTracerProvider(sdk.WithResource(who), sdk.WithIDGenerator(idGenerator{}), sdk.WithSampler(sdk.AlwaysSample()),
		sdk.WithBatcher(exporter, sdk.WithBatchTimeout(queueTimeout), sdk.WithMaxQueueSize(maxSpans), sdk.WithMaxExportBatchSize(maxSpans)))
	return &Tracer{provider: p, tracer: p.Tracer("serasi"), exporter: exporter}, nil
}

// Close sends the remaining spans, for some seconds at most.
func (t *Tracer) Close() {
	if t == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	_ = t.provider.Shutdown(ctx) // a failure loses spans only, never work
	t.exporter.giveUp()
}

// First is the step of a handoff that is the parent span of all its other steps.
const First = "offer"

// Step notes that a step of a handoff begins. The caller calls end once, with the step's
// error. The id of a handoff is 32 hex digits; Step ignores any other id.
func (t *Tracer) Step(handoff, name string) (end func(error)) {
	id, err := hex.DecodeString(handoff)
	if t == nil || err != nil || len(id) != len(trace.TraceID{}) {
		return func(error) {}
	}
	root := trace.NewSpanContext(trace.SpanContextConfig{
		TraceID:    trace.TraceID(id),
		SpanID:     rootOf(id),
		TraceFlags: trace.FlagsSampled,
		Remote:     true,
	})
	ctx := trace.ContextWithRemoteSpanContext(context.Background(), root)
	if name == First {
		ctx = context.WithValue(context.Background(), rootKey{}, root)
	}
	_, span := t.tracer.Start(ctx, name)
	return func(err error) {
		if err != nil {
			span.SetStatus(codes.Error, "")
		}
		span.End()
	}
}

// rootOf is the number of the first step: every node can tell it from the
// handoff's.
func rootOf(id []byte) trace.SpanID {
	sum := sha256.Sum256(append([]byte("SERASI first step\x00"), id...))
	return trace.SpanID(sum[:8])
}

type rootKey struct{}

// idGenerator gives spans their numbers: that of the first step is known to all.
type idGenerator struct{}

func (idGenerator) NewIDs(ctx context.Context) (trace.TraceID, trace.SpanID) {
	if root, is := ctx.Value(rootKey{}).(trace.SpanContext); is {
		return root.TraceID(), root.SpanID()
	}
	var id trace.TraceID
	_, _ = rand.Read(id[:])
	return id, idGenerator{}.NewSpanID(ctx, id)
}

func (idGenerator) NewSpanID(context.Context, trace.TraceID) (id trace.SpanID) {
	_, _ = rand.Read(id[:])
	return id
}
