package table

// The declared hours and maintenance of the balai's server.
var _ = settings(Setting{ID: "server plan"})
