package fhir

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

// maxResources bounds the entries of a Bundle together with what they contain.
const maxResources = 500

// An entry is one resource that arrived.
type entry struct {
	element
	kind      string
	at        string            // its FHIRPath
	request   element           // Bundle.entry.request
	contained map[string]*entry // shared with the resources that it contains
	fate      fate
	ofAnother bool    // its subject is not the person of the referral
	name      *string // in words, once something has pointed to it
	said      string  // what staff read of it, if it is noted
	isWhole   bool    // its note has every field
}

// fate is what became of an entry.
type fate int

const (
	passedOver fate = iota
	noted           // its words are in the referral
	reported        // it is an allergy, a medicine or a warning of the referral, with all its fields
	attached        // it is a document of the referral
	served          // it can be read here, under the id of the referral
	foreign         // it is meant for another organisation, or about another person
)

// A bundle is what one call brought.
type bundle struct {
	root     element
	entries  []*entry // as sent
	all      []*entry // and what they contain
	named    map[string]*entry
	patients map[*entry]partnerintake.Subject
	patch    patch // zero unless the call is one
}

func newBundle(root element) *bundle {
	return &bundle{root: root, named: map[string]*entry{}, patients: map[*entry]partnerintake.Subject{}}
}

// readBundle reads a transaction.
func readBundle(root element) (*bundle, error) {
	if root.text("resourceType") != "Bundle" || root.text("type") != "transaction" {
		return nil, badRequest(domain.Invalid.Because("this address takes a Bundle of the type transaction"))
	}
	b := newBundle(root)
	for i, item := range root.list("entry") {
		b.entries = append(b.entries, b.addEntry(item, fmt.Sprintf("Bundle.entry[%d].resource", i)))
	}
	for _, e := range b.entries {
		if e.kind == "Bundle" {
			b.unpack(e)
		}
	}
	return b, b.check("Bundle")
}

// unpack reads a Bundle inside the transaction, such as the summary that goes with a referral of BSeR.
// It may repeat what stands outside.
func (b *bundle) unpack(outer *entry) {
	outer.fate = noted
	for i, item := range outer.list("entry") {
		resource, address := item.get("resource"), item.text("fullUrl")
		if known := cmp.Or(b.named[address], b.named[resource.text("resourceType")+"/"+resource.text("id")]); known == nil {
			b.addEntry(item, fmt.Sprintf("%s.entry[%d].resource", outer.at, i))
		} else if address != "" {
			b.named[address] = known
		}
	}
}

func (b *bundle) addEntry(item element, at string) *entry {
	e := b.add(item.get("resource"), at)
	if e.request = item.get("request"); item.text("fullUrl") != "" {
		b.named[item.text("fullUrl")] = e
	}
	return e
}

// readAlone reads one resource as if it were the only entry of a transaction.
func readAlone(root element, kind string, request object) (*bundle, error) {
	if err := checkKind(root, kind); err != nil {
		return nil, err
	}
	b := newBundle(root)
	b.entries = []*entry{b.addEntry(element{object{"resource": root.value, "request": request}}, kind)}
	return b, b.check(kind)
}

func checkKind(root element, kind string) error {
	if root.text("resourceType") != kind {
		return badRequest(domain.Invalid.Because("the body is not the type of resource that the address names"))
	}
	return nil
}

func (b *bundle) check(root string) error {
	if len(b.all) > maxResources {
		return apigateway.WithStatus(http.StatusRequestEntityTooLarge, domain.Invalid.Because("the body has more than %d resources; send only what the referral needs", maxResources))
	}
	return checkModifiers(root, b.root)
}

func (b *bundle) add(resource element, at string) *entry {
	e := &entry{element: resource, kind: resource.text("resourceType"), at: at, contained: map[string]*entry{}}
	b.all = append(b.all, e)
	if id := resource.text("id"); id != "" {
		b.named[e.kind+"/"+id] = e
	}
	for i, inner := range resource.list("contained") {
		c := &entry{element: inner, kind: inner.text("resourceType"), at: fmt.Sprintf("%s.contained[%d]", at, i), contained: e.contained}
		e.contained["#"+inner.text("id")], b.all = c, append(b.all, c)
	}
	if e.kind == "Patient" {
		b.nameByIdentifiers(e)
	}
	return e
}

// nameByIdentifiers lets a reference find a Patient by a number. At SATUSEHAT the IHS number is the id.
func (b *bundle) nameByIdentifiers(patient *entry) {
	for _, id := range patient.list("identifier") {
		b.named[identifierIn(id).token()] = patient
		if id.text("system") == ihsSystem {
			b.named["Patient/"+id.text("value")] = patient
		}
	}
}

// resolve returns what a Reference in from points to, or nil if that did not come along.
func (b *bundle) resolve(from *entry, ref element) *entry {
	if to := ref.text("reference"); to != "" {
		plain, _, _ := strings.Cut(to, "/_history/")
		if e := cmp.Or(from.contained[to], b.named[to], b.named[plain]); e != nil {
			return e
		}
	}
	if id := identifierOfReference(ref); id.Value != "" {
		return b.named[id.token()]
	}
	return nil
}

// identifierOfReference reads Reference.identifier, or a conditional reference.
func identifierOfReference(ref element) identifier {
	if id := identifierIn(ref.get("identifier")); id.Value != "" {
		return id
	}
	_, query, _ := strings.Cut(ref.text("reference"), "?")
	return identifierInQuery(query)
}

func identifierInQuery(query string) identifier {
	values, _ := url.ParseQuery(query) // what it could read is enough
	return identifierOf(values.Get("identifier"))
}

// subject is whom the resource is about.
func (e *entry) subject() element {
	for _, field := range []string{"subject", "for", "patient"} {
		if ref := e.get(field); ref.exists() {
			return ref
		}
	}
	return element{}
}

// The codes of SATUSEHAT for the Tasks of a referral, in their order.
const (
	asksCriteria   = "referral-pre-request"
	asksCandidates = "request-referral-candidate"
	asksApproval   = "referral-approval-request"
)

// grounds returns the requests and plans that e carries out.
func (b *bundle) grounds(e *entry) (all []*entry) {
	for _, ref := range append(e.list("focus"), e.list("basedOn")...) {
		if to := b.resolve(e, ref); to != nil && (to.kind == "CarePlan" || to.kind == "ServiceRequest" && e.kind == "Task") {
			all = append(all, to)
		}
	}
	if e.get("code").hasCode(asksApproval) && !e.get("basedOn").exists() { // some programs do not link the plan that they send along
		if i := slices.IndexFunc(b.entries, func(to *entry) bool { return to.kind == "CarePlan" && !to.hasEnded() }); i >= 0 {
			all = append(all, b.entries[i])
		}
	}
	return all
}

// withoutForeign leaves out the Tasks of other organisations, and what only they ask for. A hospital
// asks several in one Bundle, and would take our answer for theirs.
func (b *bundle) withoutForeign(asked []*entry, us balai) ([]*entry, error) {
	owners := map[string]bool{}
	var ours, theirs []*entry
	for _, e := range asked {
		if e.kind != "Task" {
			continue
		}
		owner := e.get("owner")
		owners[cmp.Or(owner.text("reference"), owner.text("identifier", "value"), owner.text("display"))] = true
		if e.addressed() != "" || us.isNamedIn(owner) || us.isNamedIn(b.nameOf(e, owner)) || slices.ContainsFunc(e.list("input"), us.isTarget) {
			ours = append(ours, e)
		} else {
			theirs = append(theirs, e)
		}
	}
	if delete(owners, ""); len(owners) < 2 {
		return asked, nil
	}
	if len(ours) == 0 {
		return nil, at(theirs[0].at+".owner",
			domain.Invalid.Because("the Tasks ask several organisations; name this balai as the owner of one, as Organization/%s", us.Code))
	}
	for _, e := range theirs {
		for _, to := range append(b.grounds(e), e) {
			to.fate = foreign
		}
	}
	return slices.DeleteFunc(asked, func(e *entry) bool { return e.fate == foreign }), nil
}

func (b *bundle) nameOf(from *entry, ref element) element {
	if to := b.resolve(from, ref); to != nil {
		return element{object{"display": to.text("name"), "identifier": to.get("identifier").value}}
	}
	return element{}
}

// balai is this balai as hospitals name it.
type balai struct {
	Code domain.BalaiCode
	Name string
}

func (us balai) isNamedIn(ref element) bool {
	return strings.HasSuffix("/"+ref.text("reference"), "/Organization/"+string(us.Code)) ||
		ref.text("identifier", "value") == string(us.Code) || us.Name != "" && strings.EqualFold(ref.text("display"), us.Name)
}

func (us balai) isTarget(input element) bool {
	return input.get("type").hasCode("referral-task") && us.isNamedIn(input.get("valueReference"))
}
