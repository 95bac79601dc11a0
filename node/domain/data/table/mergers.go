package table

// The merger of a balai into its successor.
var _ = settings(
	Setting{ID: "mergers", Row: "[]merger.record"},
	Setting{ID: "intake closed", Row: "string"},
)
