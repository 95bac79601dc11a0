package table

// Entries of a case file that were entered in error.
var (
	// Only the revocation.Retraction of a row travels.
	Retractions = ofCase("retractions", "caseload.RetractionRow", travels, aboutCase, ownPlace, revokes(Retraction))
	// What a retraction took out of the file, under its id. Only an undo reads it.
	RetractedRows = ofCase("retracted rows", "[]caseload.heldRow", "it was entered in error",
		aboutCase, keptFor(30), withFiles, revokesNothing)
)
