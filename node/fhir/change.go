package fhir

import (
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/district"
	"serasi/node/doorway"
)

// A change is what a hospital wants of a referral that it has sent: to take it back, or to add words.
type change struct {
	status string
	reason string
	all    []string // a whole list of notes, old and new
	added  []string
}

var errNotYours = casework.Forbidden.Because("whoever sent a referral may only cancel it and add notes; the balai sets all else")

// readChange reads the body of a PUT or a PATCH, and says whether it may be done to the side kind of h.
func readChange(method string, body []byte, h heard, kind string) (c change, _ error) {
	root, err := decode(body)
	switch {
	case err != nil:
	case method == http.MethodPut:
		c, err = readPut(root, kind, string(h.ID))
	default:
		c, err = readPatch(root, h.status(kind))
	}
	if method == http.MethodPut && h.couldHaveBeen(c.status) {
		c.status = ""
	}
	if isSecret := len(secrecyIn(root)) > 0 || checkSecrecy(root) != nil; isSecret && !h.Veiled {
		if c = (change{status: c.status}); !c.cancels() { // its words would stand in a referral that all staff read
			err = cmp.Or(err, casework.Conflict.Because("a referral cannot be made secret afterwards; call the balai"))
		}
	}
	// To name the status that it has asks for nothing. Only a cancelling that comes again stays one, with its notes.
	if c.status == h.status(kind) && h.State != district.Withdrawn {
		c.status = ""
	}
	return c, cmp.Or(err, c.check(h))
}

// couldHaveBeen reports whether an old copy of the referral may have a status.
func (h heard) couldHaveBeen(status string) bool {
	return slices.Contains([]string{"draft", "requested", "active"}, status) ||
		h.State == district.Accepted && (status == "accepted" || status == "in-progress" && h.Progress.Served != "")
}

// readPut reads a whole Task or ServiceRequest. The fields that only the balai sets are passed over:
// a hospital sends its own copy, which may be old.
func readPut(root element, kind, id string) (change, error) {
	if err := cmp.Or(checkKind(root, kind), checkModifiers(kind, root)); err != nil {
		return change{}, err
	}
	if root.text("id") != id {
		return change{}, badRequest(casework.Invalid.Because("the id in the body is not the id in the address"))
	}
	return change{status: root.text("status"), reason: reasonIn(root.get("statusReason")), all: notesIn(root.list("note"))}, nil
}

var notePath = regexp.MustCompile(`^/note/(-|[0-9]+)$`)

// readPatch reads a JSON Patch. Status is the one that the resource has now.
func readPatch(root element, status string) (c change, _ error) {
	if _, isList := root.value.([]any); !isList {
		return c, badRequest(casework.Invalid.Because("PATCH takes a JSON Patch, which is a list of operations"))
	}
	if err := checkModifiers("$this", root); err != nil {
		return c, err
	}
	for _, step := range root.list() {
		op, path, value := step.text("op"), step.text("path"), step.get("value")
		sets := op == "add" || op == "replace"
		switch {
		case op == "test" && path == "/status":
			if value.text() != cmp.Or(c.status, status) {
				return c, errChanged
			}
		case sets && path == "/status" && value.text() != "":
			c.status = value.text()
		case sets && (path == "/statusReason" || path == "/statusReason/text"):
			c.reason = reasonIn(value)
		case sets && path == "/lastModified": // the balai has its own clock
		case sets && path == "/note":
			c.all = notesIn(value.list())
		case op == "add" && notePath.MatchString(path):
			c.added = append(c.added, notesIn(value.list())...)
		default:
			return c, errNotYours
		}
	}
	return c, nil
}

var errChanged = doorway.WithStatus(http.StatusPreconditionFailed, casework.Conflict.Because("someone else changed this meanwhile"))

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

func (c change) cancels() bool {
	return slices.Contains([]string{"cancelled", "revoked", "entered-in-error"}, c.status)
}

// news returns the one message that c adds to h. The same words count once until the balai has written again.
func (c change) news(h heard) (more district.Addition) {
	said := map[string]int{}
	count := func(text string) {
		lines := strings.Split(strings.TrimSpace(text), "\n")
		if len(lines) > 1 { // as this door sends it back
			lines = append(lines, text)
		}
		for _, line := range lines {
			said[casework.Visible(strings.TrimPrefix(line, "Catatan: "))]++
		}
	}
	count(h.Need)
	for i, m := range h.Messages {
		if count(m.Text); m.FromBalai {
			more.Number = strconv.Itoa(i)
		}
	}
	lines := slices.DeleteFunc(slices.Clone(c.all), func(note string) bool {
		note = strings.TrimPrefix(note, "Catatan: ")
		said[note]--
		return said[note] >= 0
	})
	if lines = append(lines, c.added...); c.cancels() {
		lines = append(lines, labelled("Alasan ditarik: ", c.reason))
	}
	more.Text = joined("\n", lines...)
	return more
}

func (c change) check(h heard) error {
	switch {
	case c.cancels() && !slices.Contains([]district.State{district.Sent, district.Received, district.Withdrawn}, h.State):
		return casework.Conflict.Because("the balai has answered this referral, so it cannot be cancelled; add a note, or call the balai")
	case !c.cancels() && c.status != "":
		return errNotYours
	}
	return nil
}
