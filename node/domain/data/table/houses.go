package table

// The daily work of a house or a course.
var (
	// The house or course, the account, and the assignment's own id.
	Assignments = ofNobody("assignments", holds(Colleagues), revokes(EndedAccess))
	// The house; only its latest roll call.
	RollCalls = ofNobody("roll calls", holds(Colleagues), revokesNothing)
	// The document of which it is a small copy; at most one for a case.
	Portraits = ofCase("portraits", "it is a small copy of a document, which travels", aboutCase, revokesNothing)
)
