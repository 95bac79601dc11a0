package table

var (
	// RegisterRows lets a later import know a row again. The id is that of the import, "/" and the number of the row.
	RegisterRows = ofCase("register rows", aboutThisBalai, aboutCase, revokesNothing)

	// MadeConfidential says when an ordinary case became confidential, so that earlier imports can hide its person. The id is the CaseID.
	MadeConfidential = ofCase("made confidential", aboutThisBalai, aboutCase, revokesNothing)

	// RegisterHistory has what reports count of a house, a partner or a staff member, as it was before each change.
	RegisterHistory = ofNobody("register history") // time, table and id

	// ErasedCounts has what erased people added to the count of each period at their erasure.
	ErasedCounts = ofNobody("erased counts") // period
	// CountedAsErased marks a case that is in ErasedCounts, until its key is destroyed.
	CountedAsErased = ofCase("counted as erased", aboutThisBalai, aboutCase, revokesNothing)
)
