// Package apigateway is the API gateway at the public port: it authenticates, rate-limits and logs the requests of
// external programs.
//
// An [API] is a value: its path, its routes as data, and its way to write a refusal. It is plugged in by
// one line in openGateway, in node/server/wire_api.go; APIs with the same path are joined.
//
//	apigateway.API{Path: "/fhir", Type: "application/fhir+json", Refuse: outcome, Routes: []apigateway.Route{
//		{Method: "GET", Path: "/metadata", Name: "metadata", Serve: d.metadata},
//		{Method: "GET", Path: "/Task/{id}", Name: "readTask", Scope: partnerapp.FHIR, Serve: d.readTask},
//	}}
//
// The [Gateway] does for every route what no API may forget:
//
//   - An API is 404 until the head has given one of its scopes to a program or to everybody.
//   - It turns the bearer token into a partnerapp.Caller, and refuses one without the route's scope.
//   - It bounds the size of a body, the rate of each program and each stranger, and how many are served at once.
//   - No answer to a program is quicker than a floor, so that its time does not tell of a case behind it.
//   - It notes each call for the head's page by the pattern of its route. No path, query or body reaches a log.
//
// The tests of whole nodes ask Node.ProgramAPIs for all routes, and call each with its [Example]: without a
// token, with each other scope, as another partner, and in two worlds that differ in a secret case.
package apigateway
