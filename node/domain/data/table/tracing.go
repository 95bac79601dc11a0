package table

// Asking other balai whether they know a person, and notices without a name.
var (
	TracingWishes    = ofCase("tracing wishes", "care.TracingWish", travels, aboutPerson, revokes(TracingOptOut)) // rows are only added
	TracingQuestions = ofCase("tracing questions", "familytracing.questionRow", aboutThisBalai, aboutCase, revokesNothing)
	TracingNotices   = ofCase("tracing notices", "familytracing.noticeRow", aboutThisBalai, aboutCase, revokesNothing)
	TracingContacts  = ofCase("tracing contacts", "familytracing.contactRow", aboutThisBalai, aboutCase, revokesNothing)

	// TracingMatters has a row for each of the last three. It outlives an erasure, which other balai must hear of.
	TracingMatters = ofNobody("tracing matters", "familytracing.TrackingRecord", holds(Unnamed), keptFor(30), searched, revokesNothing)
	TracingHeard   = ofNobody("tracing heard", "familytracing.heardRow", holds(Unnamed), keptFor(30), revokesNothing) // asker/question
	TracingCounts  = ofNobody("tracing counts", "familytracing.countRow")                                             // asker
)
