package telemetry

import (
	"context"
	"crypto/tls"
	"log/slog"
	"strings"
	"sync/atomic"

	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"google.golang.org/grpc/credentials"
)

// A watchedExporter remembers whether the last spans arrived.
type watchedExporter struct {
	sdk.SpanExporter
	log    *slog.Logger
	cause  atomic.Value // string
	done   context.Context
	giveUp context.CancelFunc // ends what is under way
}

func newExporter(c Config) (*watchedExporter, error) {
	options := []otlptracegrpc.Option{
		otlptracegrpc.WithEndpointURL(c.Endpoint), otlptracegrpc.WithTimeout(sendTimeout),
		otlptracegrpc.WithRetry(otlptracegrpc.RetryConfig{Enabled: false}), // a refusal would else show only after the time-out
	}
	if strings.HasPrefix(c.Endpoint, "https:") {
		roots, err := c.Roots()
		if err != nil {
			return nil, err
		}
		options = append(options, otlptracegrpc.WithTLSCredentials(credentials.NewTLS(&tls.Config{RootCAs: roots})))
	}
	inner, err := otlptracegrpc.New(context.Background(), options...)
	if err != nil {
		return nil, err
	}
	e := &watchedExporter{SpanExporter: inner, log: c.Log}
	e.cause.Store("")
	e.done, e.giveUp = context.WithCancel(context.Background())
	return e, nil
}

// ExportSpans warns once for each outage.
func (e *watchedExporter) ExportSpans(ctx context.Context, spans []sdk.ReadOnlySpan) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(e.done, cancel)()
	err := e.SpanExporter.ExportSpans(ctx, spans)
	if before := e.cause.Swap(causeOf(err)); err != nil && before == "" && e.done.Err() == nil {
		e.log.Warn("traces do not arrive at the collector", "err", err)
	}
	return err
}

func causeOf(err error) string {
	switch {
	case err == nil:
		return ""
	case strings.Contains(err.Error(), "x509: "): // gRPC keeps only the text
		return "this machine does not trust the certificate of the server"
	}
	return "the server cannot be reached, or does not answer as expected"
}

// Failure says why the last spans did not arrive, or "" if they did or none were sent.
func (t *Tracer) Failure() string {
	if t == nil {
		return ""
	}
	cause, _ := t.exporter.cause.Load().(string)
	return cause
}
