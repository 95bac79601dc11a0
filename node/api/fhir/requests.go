package fhir

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"serasi/node/domain"
)

// The statuses with which a sender asks for something, takes it back, or tells of the past. A draft is kept with a
// line that says so.
var (
	openStatuses      = []string{"", "draft", "active", "requested", "ready", "received", "accepted", "in-progress", "unknown"}
	cancelledStatuses = []string{"cancelled", "revoked", "entered-in-error"}
	finishedStatuses  = []string{"completed", "rejected", "failed"}
)

func (e *entry) method() string { return strings.ToUpper(e.request.text("method")) }
func (e *entry) status() string { return strings.ToLower(e.text("status")) }
func (e *entry) cancels() bool  { return slices.Contains(cancelledStatuses, e.status()) }
func (e *entry) hasEnded() bool { return e.cancels() || slices.Contains(finishedStatuses, e.status()) }

// isInquiry reports whether the entry is one of the two steps by which SATUSEHAT suggests a facility.
func (e *entry) isInquiry() bool {
	return e.kind == "Task" && e.get("code").hasCode(asksCriteria, asksCandidates)
}

func (a *arrival) cancels() bool { return slices.ContainsFunc(a.requests, (*entry).cancels) }

// checkMethod refuses an entry that would be answered without being carried out.
func (e *entry) checkMethod() error {
	path := strings.TrimSuffix(e.at, ".resource") + ".request"
	switch {
	case !slices.Contains([]string{"", http.MethodPost, http.MethodPut}, e.method()):
		return at(path+".method", domain.Invalid.Because("the method of an entry must be POST or PUT; send any other by itself"))
	case e.addressed() != "" && keyIn(e.request.text("url")) != e.kind+"/"+cmp.Or(e.text("id"), string(e.addressed())):
		return errOtherID
	}
	return nil
}

var errOtherID = badRequest(domain.Invalid.Because("the id in the body is not the id in the address"))

// requests returns what is asked of this balai: ServiceRequests, then Tasks, then their CarePlans.
func (b *bundle) requests(us balai) ([]*entry, error) {
	var asked []*entry
	for _, e := range b.entries {
		if err := e.checkMethod(); err != nil {
			return nil, err
		}
		if slices.Contains(bothRequests, e.kind) && !e.isInquiry() || e.addressed() != "" {
			asked = append(asked, e)
		}
	}
	switch {
	case len(asked) == 0 && slices.ContainsFunc(b.entries, (*entry).isInquiry):
		return nil, domain.Invalid.Because(
			"referral-pre-request and request-referral-candidate are for SATUSEHAT; send referral-approval-request here, with the diagnosis")
	case len(asked) == 0:
		return nil, domain.Invalid.Because("a referral needs a ServiceRequest, or a Task that asks to fulfil or approve it")
	}
	asked, err := b.withoutForeign(b.withoutHistory(asked, us), us)
	if err != nil {
		return nil, err
	}
	for i := 0; i < len(asked); i++ {
		for _, to := range b.grounds(asked[i]) {
			if !slices.Contains(asked, to) {
				asked = append(asked, to)
			}
		}
	}
	order := []string{"ServiceRequest", "Task", "CarePlan"}
	slices.SortStableFunc(asked, func(x, y *entry) int { return slices.Index(order, x.kind) - slices.Index(order, y.kind) })
	return asked, b.checkOneReferral(asked)
}

// withoutHistory leaves out the requests that have ended, unless there are no others. An update is never history,
// nor is the cancelled Task of a request that has no other Task for this balai.
func (b *bundle) withoutHistory(asked []*entry, us balai) []*entry {
	isOurs := func(e *entry) bool { return us.isNamedIn(e.get("owner")) }
	isReplaced := func(old *entry) bool {
		return slices.ContainsFunc(asked, func(e *entry) bool { return e.kind == "Task" && !e.hasEnded() && (isOurs(e) || !isOurs(old)) })
	}
	current := slices.DeleteFunc(slices.Clone(asked), func(e *entry) bool {
		endsOpen := e.kind == "Task" && slices.ContainsFunc(b.grounds(e), func(to *entry) bool { return !to.hasEnded() })
		takesBack := e.cancels() && (e.method() == http.MethodPut || endsOpen && !isReplaced(e))
		return e.hasEnded() && e.addressed() == "" && !takesBack
	})
	if len(current) == 0 {
		return asked
	}
	return current
}

// checkOneReferral refuses a transaction that updates or cancels one referral, and asks something about another.
func (b *bundle) checkOneReferral(asked []*entry) error {
	i := slices.IndexFunc(asked, func(e *entry) bool { return e.addressed() != "" || e.cancels() })
	if i < 0 {
		return nil
	}
	changed := asked[i]
	for _, e := range asked {
		linked := e == changed || e.kind == "CarePlan" || slices.Contains(b.grounds(changed), e) || slices.Contains(b.grounds(e), changed)
		if e.addressed() != "" && changed.addressed() != "" {
			linked = e.addressed() == changed.addressed()
		}
		if !linked {
			return at(e.at, domain.Invalid.Because("a transaction changes one referral; send this request in another"))
		}
	}
	return nil
}

// checkStatuses refuses a request that neither asks nor cancels, such as one that is completed or on hold.
func (a *arrival) checkStatuses() error {
	for _, e := range a.requests {
		if e.kind != "CarePlan" && !e.cancels() && !slices.Contains(openStatuses, e.status()) {
			return at(e.at+".status", domain.Invalid.Because("the status must be requested or active to refer, and cancelled or revoked to cancel"))
		}
	}
	return nil
}
