package table

// SetAside has the work of a former data folder, until the node has taken it over or staff have entered it again.
// The id is random.
var SetAside = ofSomebody("set aside", Node, forGood, withFiles, revokesNothing)

var _ = settings(
	Setting{ID: "not kept: behind"},
	Setting{ID: "gaps in work"},
	Setting{ID: "suspension of case ", Prefix: true},
	Setting{ID: "former folders"},
	Setting{ID: "batch hashes"},
)
