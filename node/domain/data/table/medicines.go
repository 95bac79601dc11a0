package table

// ReportedFacts are the allergies and medicines that a partner has reported. Rows are only added.
var ReportedFacts = ofCase("reported facts", travels, aboutPerson, revokesNothing)

// What the medicine chart keeps beside the rows that travel.
var (
	// CaseID.
	DoseDigests = ofCase("dose digests", "it is derived from the rounds, which travel", aboutPerson, revokesNothing)
	// A random id.
	ReturnChecks = ofCase("return checks", aboutThisBalai, aboutCase, revokesNothing)
)

var _ = settings(Setting{ID: "doses open since"})
