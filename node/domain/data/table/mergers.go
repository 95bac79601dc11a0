package table

// The merger of a balai into its successor.
var _ = settings(
	Setting{ID: "mergers"},
	Setting{ID: "intake closed"},
)
