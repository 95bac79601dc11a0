package table

// Entries of a case file that were entered in error.
var (
	// Only the revocation.Retraction of a row travels.
	Retractions = ofCase("retractions", travels, aboutCase, ownPlace, revokes(Retraction))
	// What a retraction took out of the file, under its id. Only an undo reads it.
	RetractedRows = ofCase("retracted rows", "it was entered in error",
		aboutCase, keptFor(30), withFiles, revokesNothing)
	// The versions that a change replaced. Those of a closure, a death or a joining stay as long as that holds.
	Changes = ofCase("changes", "only the balai that made a change takes it back",
		aboutCase, keptFor(90), revokesNothing)
)
