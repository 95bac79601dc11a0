package fhir

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

var errNotYours = domain.Forbidden.Because(
	"the sender may set status to cancelled, raise priority, and add note, reasonCode or meta.security; the balai sets all else")

// messageTo is an arrival that updates h by its id. The fields that only the balai sets are passed over:
// a hospital sends its own copy, which may be old.
func (a *arrival) messageTo(h heard) (partnerintake.Message, error) {
	m := a.common()
	for _, e := range a.requests {
		if err := e.checkVersion(h); err != nil {
			return m, err
		}
		isOld := !a.patch.setsStatus && h.couldHaveBeen(e.status())
		switch {
		case e.status() == h.status(e.kind) && h.State == partnerintake.Declined: // revoked by the balai
			m.Cancel = false
		case e.status() != "" && e.status() != h.status(e.kind) && !e.cancels() && !isOld:
			return m, at(e.at+".status", errNotYours)
		}
	}
	if a.patch.setsPriority && h.Urgency.Rank() < m.Urgency.Rank() {
		return m, domain.Conflict.Because("the priority of a referral can only be raised; say the rest in a note")
	}
	m.To, m.Later = h.ID, a.news(h)
	m.Later.Safety = a.text.Safety
	return m, nil
}

// couldHaveBeen reports whether an old copy of the referral may have a status.
func (h heard) couldHaveBeen(status string) bool {
	return slices.Contains([]string{"draft", "requested", "active"}, status) ||
		h.State == partnerintake.Accepted && (status == "accepted" || status == "in-progress" && h.Progress.Served != "")
}

// A patch is what a JSON Patch says beyond the fields that it sets.
type patch struct {
	setsStatus, setsPriority bool
	added                    []string // notes that are new even if the same words were said before
}

var listPath = regexp.MustCompile(`^/(note|reasonCode|reasonReference|meta/security)/(-|[0-9]+)$`)

// readPatch reads a JSON Patch as the PUT of a resource that has only the fields that it sets.
func readPatch(root element, h heard, kind string, request object) (*bundle, error) {
	if _, isList := root.value.([]any); !isList {
		return nil, badRequest(domain.Invalid.Because("PATCH takes a JSON Patch, which is a list of operations"))
	}
	if err := checkModifiers("$this", root); err != nil {
		return nil, err
	}
	var p patch
	resource := object{"resourceType": kind, "status": h.status(kind)}
	for i, step := range root.list() {
		op, path, value := step.text("op"), step.text("path"), step.get("value")
		field, sets := strings.TrimPrefix(path, "/"), op == "add" || op == "replace"
		item := listPath.FindStringSubmatch(path)
		if op == "add" && item != nil {
			field = item[1]
		}
		switch {
		case op == "test" && field == "status":
			if value.text() != resource[field] {
				return nil, errChanged
			}
		case sets && field == "status" && value.text() != "":
			resource[field], p.setsStatus = value.text(), true
		case sets && field == "priority":
			resource[field], p.setsPriority = value.value, true
		case sets && (field == "statusReason" || field == "statusReason/text"):
			resource["statusReason"] = value.value
		case sets && field == "lastModified": // the balai has its own clock
		case sets && field == "note" && item != nil:
			p.added = append(p.added, notesIn(value.list())...)
		case sets && slices.Contains([]string{"note", "reasonCode", "reasonReference", "meta/security"}, field):
			list, _ := resource[field].([]any) // a security label counts wherever it stands
			for _, one := range value.list() {
				list = append(list, one.value)
			}
			resource[field] = list
		default:
			return nil, at("$this["+strconv.Itoa(i)+"].path", errNotYours)
		}
	}
	if !p.setsStatus {
		delete(resource, "status")
	}
	b, err := readAlone(element{resource}, kind, request)
	if err == nil {
		b.patch = p
	}
	return b, err
}

var errChanged = apigateway.WithStatus(http.StatusPreconditionFailed, domain.Conflict.Because("someone else changed this meanwhile"))

func reasonIn(e element) string {
	return cmp.Or(e.text(), e.text("text"), e.text("coding", "display"), e.text("coding", "code"))
}

func notesIn(notes []element) (texts []string) {
	for _, note := range notes {
		if text := cmp.Or(note.text(), note.text("text")); text != "" {
			texts = append(texts, text)
		}
	}
	return texts
}

func (a *arrival) cancelReason() (line string) {
	for _, e := range a.requests {
		if e.cancels() {
			line = cmp.Or(line, labelled("Alasan ditarik: ", reasonIn(e.get("statusReason"))))
		}
	}
	return line
}

// news returns the one message that the arrival adds to h. The same words count once until the balai has written again.
func (a *arrival) news(h heard) (more partnerintake.Addition) {
	said := map[string]int{}
	count := func(text string) {
		lines := strings.Split(strings.TrimSpace(text), "\n")
		if len(lines) > 1 { // as this API sends it back
			lines = append(lines, text)
		}
		for _, line := range lines {
			said[domain.Visible(strings.TrimPrefix(line, "Catatan: "))]++
		}
	}
	count(h.Need)
	for i, m := range h.Messages {
		if count(m.Text); m.FromBalai {
			more.Number = strconv.Itoa(i)
		}
	}
	isSaid := func(line string) bool {
		line = strings.TrimPrefix(line, "Catatan: ")
		said[line]--
		return said[line] >= 0
	}
	var notes []string
	for _, e := range a.requests {
		if e.addressed() != "" {
			notes = append(notes, slices.DeleteFunc(notesIn(e.list("note")), isSaid)...)
		}
	}
	notes = slices.Concat(notes, a.patch.added, []string{a.cancelReason()})
	fields := slices.DeleteFunc(slices.Clone(a.lines), func(line string) bool {
		return isSaid(line) || strings.HasPrefix(line, recordLabel)
	})
	switch {
	case a.cancels(): // no reason stands in the way of cancelling
		more.Text = shortened(joined("\n", append(notes, fields...)...), partnerintake.MaxText)
	case len(fields) == 0:
		more.Text, more.Documents = joined("\n", notes...), a.documents
	default:
		more.Text, more.Documents = a.fold(append(fields, notes...))
	}
	return more
}
