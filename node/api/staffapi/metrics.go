package staffapi

import (
	"net/http"
	"net/netip"
	"net/url"
)

const metricsPath = "/metrics"

func (a *API) metrics(w http.ResponseWriter, r *http.Request) {
	req := requestOf(r.Context())
	if !a.isFromThisMachine(r) {
		if err := a.authenticate(r, req); err != nil {
			a.fail(w, req, err)
			return
		}
		if err := a.cfg.Access.AllowMetrics(r.Context(), req.by); err != nil {
			a.fail(w, req, a.refuse(req, err))
			return
		}
	}
	a.cfg.Metrics.ServeHTTP(w, r)
}

// isFromThisMachine reports whether a program on this machine sent r for itself. A reverse proxy on this machine
// connects from the same address, and passes on the requests of anybody.
func (a *API) isFromThisMachine(r *http.Request) bool {
	if !isLoopback(address(r)) {
		return false
	}
	return !a.cfg.HasLocalProxy && !looksProxied(r)
}

// looksProxied notices a proxy that the settings do not name. By default nginx adds no header, but it speaks HTTP/1.0.
func looksProxied(r *http.Request) bool {
	for _, name := range []string{"Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Real-Ip", "Via"} {
		if r.Header.Get(name) != "" {
			return true
		}
	}
	host := (&url.URL{Host: r.Host}).Hostname()
	return !r.ProtoAtLeast(1, 1) || !isLoopback(host)
}

func isLoopback(host string) bool {
	ip, err := netip.ParseAddr(host)
	if err != nil {
		return host == "localhost"
	}
	return ip.IsLoopback()
}
