package staffapi

import "net/http"

const metricsPath = "/metrics"

// metrics needs a token also from this machine, because a reverse proxy here passes on the requests of anybody,
// and nothing in such a request has to show that.
func (a *API) metrics(w http.ResponseWriter, r *http.Request) {
	req := requestOf(r.Context())
	if err := a.cfg.Access.AllowMetrics(r.Context(), req.by); err != nil {
		a.fail(w, req, a.refuse(req, err))
		return
	}
	a.cfg.Metrics.ServeHTTP(w, r)
}
