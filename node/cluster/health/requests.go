package health

import (
	"net/http"
	"strings"
	"time"
)

// classes are the statuses as they are counted.
var classes = []string{"1xx", "2xx", "3xx", "4xx", "5xx"}

// CountRequests counts the answers of one of the APIs: pages, api or public.
func (m *Meter) CountRequests(name string, h http.Handler) http.Handler {
	seconds, bytes := m.seconds.WithLabelValues(name), m.bytes.WithLabelValues(name)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		begun := time.Now()
		out := &countingWriter{ResponseWriter: w, status: http.StatusOK}
		h.ServeHTTP(out, r)
		m.requests.WithLabelValues(name, classes[min(max(out.status/100, 1), 5)-1]).Inc()
		bytes.Add(float64(out.bytes))
		m.served.Add(uint64(out.bytes))
		if !strings.HasPrefix(w.Header().Get("Content-Type"), "text/event-stream") {
			seconds.Observe(time.Since(begun).Seconds())
		}
	})
}

// countingWriter notes the status and the size of an answer.
type countingWriter struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (c *countingWriter) WriteHeader(status int) {
	c.status = status
	c.ResponseWriter.WriteHeader(status)
}

func (c *countingWriter) Write(b []byte) (int, error) {
	n, err := c.ResponseWriter.Write(b)
	c.bytes += int64(n)
	return n, err
}

// Unwrap lets http.ResponseController reach deadlines and flushing.
func (c *countingWriter) Unwrap() http.ResponseWriter { return c.ResponseWriter }
