package leaks_test

import (
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/node/web"
)

// The people are registered at home. Away is the other balai, and the only voter, so that home can be restored.
const home, away = "SRK", "MGL"

// A world is two balai, and all that was written there.
type world struct {
	t        *testing.T
	cluster  *nodetest.Cluster
	document *document
	pages    []web.Route
	story    map[string][]step
	values   list // for text fields that refuse a marker
	unmarked list // calls and fields that get none

	writers   map[string]*account // they have every grant, or lead the case
	common    *person             // knows what is of the balai and of no person
	people    []*person
	markers   markers
	caseOf    map[string]*person  // by the id of a case at either balai
	ownerOf   map[string]*person  // by any id that an answer about them had first
	links     []string            // pages and calls that the story names, because no link leads there
	cases     map[string][]string // by balai, as they were opened
	sideCases map[string]bool     // those that a ticket, a trip or the like has opened beside the main one
	filled    map[string]bool     // calls that succeeded, and the text fields that they had
	knocked   map[string]bool     // calls that roles without their right have tried; nil: none are tried
	accepted  []acceptedCall      // the first of each call
	sent      int
	begun     time.Time

	readers   map[string][]*account // by balai
	dismissed *account              // has a grant, and is shut out after the backup
	readerIDs map[string]bool       // of the readers' accounts, whose own pages are about no person
	sights    hits                  // every marker that anybody saw, by the channel and not the route
	hits      hits                  // those that they should not have seen
	disclosed disclosures           // the answers that had a marker, to compare with the audit trail
	answered  sync.Map              // the routes that gave somebody an answer, by the path that was read
	reads     atomic.Int64
}

func newWorld(t *testing.T) *world {
	w := &world{
		t: t, cluster: nodetest.Start(t, nil, away, home), story: readStory(t),
		values: readList(t, "values.txt"), unmarked: readList(t, "unmarked.txt"),
		writers: map[string]*account{}, markers: markers{}, caseOf: map[string]*person{}, sideCases: map[string]bool{}, filled: map[string]bool{},
		ownerOf: map[string]*person{}, cases: map[string][]string{}, readers: map[string][]*account{}, readerIDs: map[string]bool{},
	}
	w.document, w.pages = readDocument(t, w.cluster.Of(home)), w.cluster.Of(home).Routes()
	now := time.Now().In(time.FixedZone("WIB", 7*60*60))
	w.begun = now
	w.common = &person{t: t, name: "the balai", knows: map[string]string{
		"today": now.Format(time.DateOnly), "later": now.AddDate(0, 0, 20).Format(time.DateOnly),
		"month": now.Format("2006-01"), "soon": now.Add(24 * time.Hour).Format(time.RFC3339), "until": now.AddDate(0, 0, 20).Format(time.RFC3339),
	}}
	for _, b := range w.cluster.Balai {
		for name, login := range map[string]string{"lead": "worker", "head": "head", "supervisor": "supervisor", "dpo": "dpo", "admin": "admin"} {
			a := signIn(t, at(name, b), b, login)
			w.writers[a.name], w.common.knows[a.name] = a, a.id
		}
		w.readers[b.Code] = w.hireReaders(b)
	}
	w.writers["stranger"], w.writers["ungranted"] = w.reader("stranger"), w.reader("head")
	w.common.knows["dismissed"] = string(w.cluster.Of(home).Hire("dismissed", domain.Supervisor))
	w.dismissed = signIn(t, "dismissed", w.cluster.Of(home), "dismissed")
	w.common.knows["colleague"] = string(w.cluster.Of(home).Hire("colleague", staffing.Psychologist))
	w.writers["colleague"] = signIn(t, "colleague", w.cluster.Of(home), "colleague")
	w.tell(w.common, "the balai")
	w.stopIfFailed()
	w.writers["partner"] = visitor(t, "partner@public", w.cluster.Of(home), w.cluster.Of(home).PublicURL())
	w.writers["partner"].submit("/meja/awal", url.Values{"link": {w.common.knows["link"]}, "password": {nodetest.Password}, "again": {nodetest.Password}})
	return w
}

// at is the name of somebody at a balai.
func at(name string, b *nodetest.Balai) string {
	if b.Code == home {
		return name
	}
	return name + "@" + b.Code
}

// A person is somebody about whom the story is told.
type person struct {
	t     *testing.T
	name  string            // their fate, and whether they have a NIK
	knows map[string]string // what $words stand for in the story
	sides []string          // their side cases
	codes []string          // that a family or a partner was given
	fate  *fate
	twin  *person // their ordinary episode, if they have one beside a secret one
}

func (w *world) newPerson(f *fate, name string, withNIK bool) *person {
	p := &person{t: w.t, name: name + " without NIK", fate: f, knows: maps.Clone(w.common.knows)}
	p.knows["nik"], p.knows["nikClaim"], p.knows["again"] = "", "", ""
	if withNIK {
		p.name = name + " with NIK"
		p.knows["nik"] = w.markers.add(p, "nik", fmt.Sprintf("%s%04d", nikBegins, len(w.people)+1))
		p.knows["nikClaim"] = p.expand(`,{"kind":"nik","value":"$nik"}`)
	}
	// Features know a person by name, birth and NIK, so these are the same in every call.
	p.knows["name"] = w.markers.word(p, "name") + " " + w.markers.word(p, "name.family")
	p.knows["born"] = "1990-08-17"
	p.knows["secrecy"], p.knows["category"], p.knows["nature"] = "[]", "11", "ordinary"
	if f.secretAtOnce {
		p.knows["secrecy"], p.knows["category"], p.knows["nature"] = `["HIV"]`, "16", "secret"
	}
	p.knows["n"] = fmt.Sprint(len(w.people) + 1)
	w.people = append(w.people, p)
	return p
}

var variable = regexp.MustCompile(`\$[a-zA-Z][\w@-]*`)

func (p *person) expand(text string) string {
	return variable.ReplaceAllStringFunc(text, func(name string) string {
		value, known := p.knows[name[1:]]
		if !known {
			p.t.Errorf("%s is not known for %s, in %s", name, p.name, text)
		}
		return value
	})
}
