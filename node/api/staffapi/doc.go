// Package staffapi serves the REST API under /api/v1, its OpenAPI 3.1 description, and /healthz, /readyz and
// /metrics. It reads a request strictly, finds out who is asking, calls a use case, and turns the result or the
// error into HTTP. It decides nothing about cases, handoffs or permissions, and does not know how they are
// stored.
//
// Each call is one row in the file of its subject: path, operation id, right, options (routes.go, result.go), summary
// and handler (handler.go).
//
//	r.post("/cases/{id}/stays/move", "moveBed", domain.AddToCase, ifMatch, stayETag).does(
//		"Another bed from a day on", passIDVersionBody(care.MoveBed))
//
// The rows of a feature make a value of type Calls, as in outreach.go, from the services that they use.
// The node gives it to Config, and the tests of a new feature add it with addFeature.
//
// A new call also needs a request in TestEveryCall. The names of body and result types
// are published as the names of schemas: see schemas.go before renaming one.
package staffapi
