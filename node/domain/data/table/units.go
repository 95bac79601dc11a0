package table

// Work units.
var _ = settings(Setting{ID: "one unit"})
