package leaks_test

import (
	"strings"

	"serasi/testdata/long"
)

// A fate is what happens to a person, as chapters of testdata/story.txt, and who must not see their markers then.
type fate struct {
	name         string
	secretAtOnce bool
	before       string // before the backup
	after        string // after it
	last         string // after the readers at home have read, and before those of the other balai do
	ordinary     string // "first" or "second": they also have an ordinary episode, which is handed over at last
	hiddenFrom   func(by *account, seen string) bool

	// isFoundByName says that the fate must find the person's rows outside the case, which goes another way without a NIK.
	// So the sample has such a person too. Of the other fates it has only the one with a NIK, who has every field.
	isFoundByName bool
}

// hasTwoPeople reports whether somebody without a NIK meets the fate too.
func (f *fate) hasTwoPeople() bool { return f.isFoundByName || long.Whole() }

const wholeStory = "beds, arrival, care, office, abroad, side doors"

var fates = []*fate{
	{
		name: "erased", before: wholeStory + ", tracing, ending, second thoughts", after: "erasure, erasure of the side cases",
		hiddenFrom: everybody, isFoundByName: true,
	},
	{name: "secret", secretAtOnce: true, before: wholeStory + ", hold", hiddenFrom: everyReader},
	{
		name: "later secret", before: wholeStory + ", tracing, repeated import", after: "secrecy, secrecy of the side cases",
		hiddenFrom: everyReader, isFoundByName: true,
	},
	{name: "secret episode after an ordinary one", secretAtOnce: true, ordinary: "first", before: "beds, arrival, care", hiddenFrom: everyReader},
	{name: "secret episode before an ordinary one", secretAtOnce: true, ordinary: "second", before: "beds, arrival, care, ending", hiddenFrom: everyReader},
	{name: "restricted", before: "beds, arrival, care, offer, restriction, stopped", hiddenFrom: whereDataLeaves},
	{name: "handed over", before: "beds, arrival, care, office, offer, acceptance, journey, receipt", hiddenFrom: readersAtHome},
	{name: "secret at the next balai", before: "arrival, offer, acceptance, receipt, secrecy there", hiddenFrom: everyReader},
}

// ordinaryEpisode is the fate of the open half of a person whose other episode is secret.
var ordinaryEpisode = &fate{name: "ordinary episode", last: "offer, acceptance, receipt", hiddenFrom: func(*account, string) bool { return false }}

func everybody(*account, string) bool { return true }

func everyReader(by *account, _ string) bool { return !strings.HasPrefix(by.name, "disk") }

func readersAtHome(by *account, seen string) bool {
	return everyReader(by, seen) && by.balai.Code == home
}

func whereDataLeaves(by *account, seen string) bool {
	return strings.Contains(by.name, "@") || seen == "archiveCase" || seen == "feedRegister"
}

func chapters(titles string) []string {
	if titles == "" {
		return nil
	}
	return strings.Split(titles, ", ")
}

// bring takes a new person as far as the backup.
func (w *world) bring(f *fate, withNIK bool) {
	p := w.newPerson(f, f.name, withNIK)
	if f.ordinary != "" {
		// Name and NIK are no secret, so their markers belong to the ordinary episode.
		p.twin = w.newPerson(ordinaryEpisode, "ordinary episode beside a "+f.name, withNIK)
		for _, known := range []string{"name", "nik", "nikClaim"} {
			p.knows[known] = p.twin.knows[known]
		}
		w.markers.forget(p)
	}
	if f.ordinary == "first" {
		w.tell(p.twin, "arrival")
		p.knows["again"] = p.twin.knows["cases"]
	}
	w.tell(p, chapters(f.before)...)
	if f.ordinary == "second" {
		p.twin.knows["again"] = p.knows["cases"]
		w.tell(p.twin, "arrival")
	}
}
