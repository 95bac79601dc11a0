package fhir

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

// A receipt is what became of a write.
type receipt struct {
	*arrival
	referral heard
	status   int
}

// receive is the one path of every write. POST, PUT and PATCH arrive here as a transaction of one entry.
func (srv *server) receive(c *apigateway.Call, b *bundle) (receipt, error) {
	a, err := readArrival(b, srv.us(), domain.DayOf(srv.Clock().In(srv.Zone)))
	if err != nil {
		return receipt{}, err
	}
	m, err := srv.messageOf(c, a)
	if err != nil {
		return receipt{}, err
	}
	r, effect, err := srv.Desk.Receive(c.Context(), c.Caller.Agent, m)
	if err != nil {
		return receipt{}, err
	}
	if effect != partnerintake.Unchanged {
		c.Took()
	}
	a.unfiled = m.Cancel || m.OnlyIfNew && effect == partnerintake.Unchanged
	out := receipt{a, srv.heard(r, srv.us()), http.StatusOK}
	joined := effect == partnerintake.Updated && m.To == "" && !m.Cancel // to its sender, such a request is a new resource
	if effect == partnerintake.Created || joined && (r.Number != a.text.Number || len(m.BasedOn) > 0) {
		out.status = http.StatusCreated
	}
	return out, nil
}

// messageOf evaluates the conditions of HTTP, which need what is stored.
func (srv *server) messageOf(c *apigateway.Call, a *arrival) (partnerintake.Message, error) {
	if id := a.addressed(); id != "" {
		h, err := srv.get(c, id)
		if err != nil {
			return partnerintake.Message{}, err
		}
		return a.messageTo(h)
	}
	m, err := a.message()
	if err != nil {
		return m, err
	}
	for _, e := range a.requests {
		query, onlyIfNew := e.condition()
		if query == "" {
			continue
		}
		found, err := srv.matching(c, e.kind, query)
		if err != nil {
			return m, err
		}
		for _, h := range found {
			if m.To != "" && m.To != h.ID {
				return m, apigateway.WithStatus(http.StatusPreconditionFailed,
					domain.Conflict.Because("the condition matches several referrals; name one by its identifier"))
			}
			if err := e.checkVersion(h); err != nil {
				return m, err
			}
			m.To, m.OnlyIfNew = h.ID, m.OnlyIfNew || onlyIfNew && e == a.requests[0]
		}
	}
	return m, nil
}

// matching is never lenient: an ignored filter would choose another patient's referral.
func (srv *server) matching(c *apigateway.Call, kind, rawQuery string) ([]heard, error) {
	s, err := parseSearch(kind, rawQuery, srv.Zone)
	if err != nil {
		return nil, err
	}
	if len(s.unapplied) > 0 || len(s.tests) == 0 {
		return nil, apigateway.Unapplied(append(s.unapplied, s.ignored...)...)
	}
	s.count, s.cursor = 2, ""
	page, _, err := srv.find(c, s)
	return page.Items, err
}

// condition returns the query of a conditional create or update.
func (e *entry) condition() (query string, onlyIfNew bool) {
	if query = e.request.text("ifNoneExist"); query != "" {
		return query[strings.Index(query, "?")+1:], true // some clients put the type or the whole address before it
	}
	_, query, _ = strings.Cut(e.request.text("url"), "?")
	if e.method() != http.MethodPut {
		return "", false
	}
	return query, false
}

func (e *entry) checkVersion(h heard) error {
	if tags := e.request.text("ifMatch"); tags != "" && !namesVersion(tags, h) {
		return errChanged
	}
	return nil
}

// referralIn returns the id in the address of a resource that this server may have given out.
func referralIn(address string, among ...string) partnerintake.ID {
	address, _, _ = strings.Cut(address, "?")
	kind, id, _ := strings.Cut(keyIn(address), "/")
	if !slices.Contains(among, kind) || !domain.IsID(id) {
		return ""
	}
	return partnerintake.ID(id)
}

// addressed returns the referral that the entry updates by its id, or "".
func (e *entry) addressed() partnerintake.ID {
	if e.method() != http.MethodPut {
		return ""
	}
	return referralIn(e.request.text("url"), requestKinds...)
}

func (a *arrival) addressed() (id partnerintake.ID) {
	for _, e := range a.requests {
		id = cmp.Or(id, e.addressed())
	}
	return id
}

// basedOn returns the referrals that the requests point to. At SATUSEHAT a ServiceRequest follows the
// approval of a CarePlan, and is no second referral.
func (a *arrival) basedOn() (ids []partnerintake.ID) {
	for _, e := range a.requests {
		for _, ref := range append(e.list("basedOn"), e.list("focus")...) {
			if id := referralIn(ref.text("reference"), requestKinds...); id != "" {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

// isNationalStep reports whether the entry is one of the steps that SATUSEHAT has for one referral of a visit.
// Other requests of one visit are referrals of their own.
func (e *entry) isNationalStep() bool {
	followsPlan := func(ref element) bool { return strings.HasPrefix(keyOf(ref), "CarePlan/") }
	return e.get("code").hasCode(asksApproval) || slices.ContainsFunc(e.list("basedOn"), followsPlan)
}

func (a *arrival) common() partnerintake.Message {
	return partnerintake.Message{Subject: a.person.keys, Urgency: a.text.Urgency, Groups: a.text.Confidentiality, Cancel: a.cancels()}
}

// message is an arrival that names no referral by its id.
func (a *arrival) message() (partnerintake.Message, error) {
	m, t := a.common(), a.text
	m.BasedOn, m.System, m.NotFirst, m.Past = a.basedOn(), a.number.System, a.whyNotFirst(), a.past

	m.First = &partnerintake.Delivery{ReferralText: t, Labels: a.labels}
	m.First.Need, m.First.Documents = a.fold(a.lines)
	m.First.Need = cmp.Or(m.First.Need, "Rujukan tanpa keterangan.")

	lines := slices.Concat([]string{"Pesan lanjutan dengan nomor " + t.Number + "."}, a.lines)
	lines = append(lines, labelled("Orangnya: ", joined(", ", t.Name, t.Born, t.NIK, t.Address, t.Phone)), a.cancelReason())
	m.Later = partnerintake.Addition{Number: t.Number, Labels: a.laterLabels(), Safety: t.Safety}
	m.Later.Text, m.Later.Documents = a.fold(lines)

	prefix, token := identifierPrefix(a.numberKind), a.number.token()
	m.SameNumber = func(labels partnerintake.Labels) bool {
		for name, value := range labels {
			if value == token && strings.HasPrefix(name, prefix) {
				return true
			}
		}
		return false
	}
	if visit := a.labels[encounterLabel]; visit != "" && slices.ContainsFunc(a.requests, (*entry).isNationalStep) {
		m.SameVisit = func(labels partnerintake.Labels) bool { return labels[encounterLabel] == visit }
	}
	return m, a.checkStatuses()
}

// laterLabels name each identifier by its digest, because the numbered names may be taken.
func (a *arrival) laterLabels() partnerintake.Labels {
	labels := partnerintake.Labels{}
	for name, value := range a.labels {
		for _, kind := range requestKinds {
			if strings.HasPrefix(name, identifierPrefix(kind)) {
				name = fmt.Sprintf("%slater %s", identifierPrefix(kind), digestOf(value))
			}
		}
		labels[name] = value
	}
	return labels
}

// whyNotFirst returns why the arrival can only belong to a referral that is there, or nil.
func (a *arrival) whyNotFirst() error {
	path, p := a.requests[0].at, a.person
	isOurs := func(m mention) bool { return referralIn(m.key, "Patient") != "" }
	switch {
	case a.cancels():
		return at(path+".status", domain.Invalid.Because("the status cancels a request, but no referral of yours has its id or identifier"))
	case p.patient == nil && len(p.mentions) == 0:
		return at(path, errNobody)
	case p.patient == nil && a.text.Name == "" && slices.ContainsFunc(p.mentions, isOurs):
		return at(path, domain.Invalid.Because("a Patient here belongs to one referral; send the Patient along with each"))
	}
	return nil
}
