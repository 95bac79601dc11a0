package table

// Asking other balai whether they know a person, and notices without a name.
var (
	TracingWishes    = ofCase("tracing wishes", travels, aboutPerson, revokes(TracingOptOut)) // rows are only added
	TracingQuestions = ofCase("tracing questions", aboutThisBalai, aboutCase, revokesNothing)
	TracingNotices   = ofCase("tracing notices", aboutThisBalai, aboutCase, revokesNothing)
	TracingContacts  = ofCase("tracing contacts", aboutThisBalai, aboutCase, revokesNothing)

	// TracingMatters has a row for each of the last three. It outlives an erasure, which other balai must hear of.
	TracingMatters = ofNobody("tracing matters", holds(Unnamed), keptFor(30), searched, revokesNothing)
	TracingHeard   = ofNobody("tracing heard", holds(Unnamed), keptFor(30), revokesNothing) // asker/question
	TracingCounts  = ofNobody("tracing counts")                                             // asker
)
