package domain

import (
	"slices"
)

// Check returns what is wrong with the content of c, which people write. What the node sets (ids,
// number, state) is checked where it comes from elsewhere: see caseload.Bundle.Check.
func (c Case) Check(known Known) []FieldError {
	var f Checker
	f.OneOfOrEmpty("mode", string(c.Mode), StringsOf(SRP, SEP, OSS)...)
	if c.Cluster != "" && !known.has(ListCluster, c.Cluster) {
		f.Addf("cluster", "is not in the list")
	}
	f.Codes("ppks", c.PPKS, func(s string) bool { return known.has(ListPPKS, s) })
	f.Codes("ragam", c.Ragam, func(s string) bool { return slices.Contains(Ragams, s) })
	groups := StringsOf(ConfidentialityGroups...)
	f.Codes("secrecy", StringsOf(c.Confidentiality...), func(s string) bool { return slices.Contains(groups, s) })
	f.Codes("cleared", StringsOf(c.Cleared...), func(s string) bool { return slices.Contains(groups, s) })
	oneCodeOf(&f, "urgency", c.Urgency, Within24h, Within3d, NotUrgent)
	oneCodeOf(&f, "basis", c.Basis, ByConsent, ByContract, ByLegalDuty, ByVitalInterest, ByPublicTask, ByLegitimate)
	f.Text("formerNumber", c.FormerNumber, MaxValue)
	f.Text("source", c.Source, MaxValue)
	f.Text("need", c.Need, MaxText)
	f.Text("alert", c.Alert, MaxValue)
	f.ID("lead", string(c.Lead))
	f.Text("unit", c.Unit, MaxValue)
	return f
}

// Check returns what is wrong with n, except for what the node sets.
func (n Note) Check() []FieldError {
	var f Checker
	f.OneOf("kind", n.Kind, NoteKinds...)
	f.Need("text", n.Text, MaxText)
	for _, one := range [][2]string{{"place", n.Place}, {"profession", n.Profession}, {"activity", n.Activity}} {
		f.Text(one[0], one[1], MaxValue)
	}
	f.Text("response", n.Response, MaxText)
	f.Text("followUp", n.FollowUp, MaxText)
	f.OneOfOrEmpty("event", n.Event, NoteEvents...)
	if n.At.IsZero() {
		f.Addf("at", "is missing")
	}
	f.ID("for", string(n.For))
	f.ID("corrects", string(n.Corrects))
	return f
}

// Check returns what is wrong with d, except for what the node sets.
func (d Document) Check() []FieldError {
	var f Checker
	f.OneOf("kind", d.Kind, DocumentKinds...)
	f.Need("title", d.Title, MaxValue)
	if _, known := MediumOf(d.Media); !known {
		f.Addf("media", "is of a kind that cannot be kept; use PDF, DOCX, JPEG, PNG, WebP, GIF, BMP, HEIC, a recording or plain text")
	}
	if d.Size < 0 || d.Size > MaxDocument {
		f.Addf("size", "must be 0 to %d bytes", int64(MaxDocument))
	}
	if d.Digest != "" && !shape["digest"].MatchString(d.Digest) {
		f.Addf("digest", "is not a SHA-256 in hex")
	}
	return f
}

// Check returns what is wrong with c, except for what the node sets.
func (c Consent) Check() []FieldError {
	var f Checker
	f.OneOf("scope", c.Scope, ConsentScopes...)
	switch {
	case c.Scope == ForSharing && c.Recipient == "" && c.Partner == "", c.Recipient != "" && !IsBalai(c.Recipient):
		f.Addf("recipient", "must be the code of the balai that may read the file")
	case c.Scope == ForSharing && c.Recipient != "" && c.Partner != "":
		f.Addf("partner", "cannot go with recipient: one consent is for one of them")
	case c.Scope != ForSharing && c.Recipient != "":
		f.Addf("recipient", "is for scope %s only", ForSharing)
	case c.Scope != ForSharing && c.Partner != "":
		f.Addf("partner", "is for scope %s only", ForSharing)
	}
	f.Need("purpose", c.Purpose, MaxValue)
	f.OneOf("how", c.How, ConsentWays...)
	f.OneOf("givenBy", c.GivenBy, ConsentGivers...)
	for _, one := range [][2]string{
		{"partner", c.Partner}, {"name", c.Name}, {"witness", c.Witness}, {"text", c.Text}, {"language", c.Language}, {"why", c.Why},
	} {
		f.Text(one[0], one[1], MaxValue)
	}
	f.OneOfOrEmpty("means", c.Means, ConsentMeans...)
	if !c.Until.IsZero() && !c.Until.After(c.At) {
		f.Addf("until", "is before it was given")
	}
	if c.At.IsZero() {
		f.Addf("at", "is missing")
	}
	if !c.Withdrawn.IsZero() && c.Withdrawn.Before(c.At) {
		f.Addf("withdrawn", "is before it was given")
	}
	return f
}
