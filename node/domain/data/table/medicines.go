package table

// ReportedFacts are the allergies and medicines that a partner has reported. Rows are only added.
var ReportedFacts = ofCase("reported facts", "care.ReportedFact", travels, aboutPerson, revokesNothing)

// What the medicine chart keeps beside the rows that travel.
var (
	// CaseID.
	DoseDigests = ofCase("dose digests", "medchart.Digest", "it is derived from the rounds, which travel", aboutPerson, revokesNothing)
	// A random id.
	ReturnChecks = ofCase("return checks", "medchart.ReturnCheck", aboutThisBalai, aboutCase, revokesNothing)
)

var _ = settings(Setting{ID: "doses open since", Row: "time.Time"})
