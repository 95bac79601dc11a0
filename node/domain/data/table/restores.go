package table

// SetAside has the work of a former data folder, until the node has taken it over or staff have entered it again.
// The id is random.
var SetAside = ofSomebody("set aside", "restorestate.SetAsideWork", Node, forGood, withFiles, revokesNothing)

var _ = settings(
	Setting{ID: "not kept: behind", Row: "restorestate.Behind"},
	Setting{ID: "gaps in work", Row: "[]restorestate.Gap"},
	Setting{ID: "suspension of case ", Prefix: true, Row: "restorestate.Unchecked"},
	Setting{ID: "former folders", Row: "[]restorestate.Folder"},
	Setting{ID: "batch hashes", Row: "peerbackup.batchHashes"},
)
