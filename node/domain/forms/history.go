package forms

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// historyRow and the code of a form name its History in table.Settings. The name is stored.
var historyRow = stored.Setting[History]{ID: "form history "}

// A History holds the questions that any version of one form has asked at this balai.
// A place is "section.key". A question's id is the first place that it had.
type History struct {
	Versions  []Ref                   `json:"versions"`
	Places    map[string]string       `json:"places"`    // the id of the question at each place
	Questions map[string]pastQuestion `json:"questions"` // by id
}

// A pastQuestion has the place and wording of the last version that asked it.
type pastQuestion struct {
	Section    string     `json:"section"`
	Key        string     `json:"key"`
	Label      string     `json:"label"`
	Kind       FieldKind  `json:"kind"`
	Protection Protection `json:"protection,omitzero"` // the strictest since the head last loosened it
}

func placeOf(section, key string) string { return section + "." + key }

// NewHistory returns the history of these versions of one form, oldest first.
func NewHistory(versions ...Form) History { return History{}.with(versions...) }

var builtInHistories = sync.OnceValue(func() map[string]History {
	all := map[string]History{}
	for _, f := range builtInForms() {
		all[f.Code] = all[f.Code].with(f)
	}
	return all
})

// HistoryOf reads the history of a form. It adds the versions that the stored row lacks, which another release has published.
func HistoryOf(tx domain.Tx, code string) (History, error) {
	refs, err := stored.IDs(tx, table.Forms, domain.NodeOwner)
	if err != nil {
		return History{}, err
	}
	refs = slices.DeleteFunc(refs, func(ref string) bool { return !strings.HasPrefix(ref, code+"/") })
	if len(refs) == 0 {
		return builtInHistories()[code], nil
	}
	h, err := historyRow.Of(code).Value(tx)
	if err != nil {
		return History{}, err
	}
	var published []Form
	for _, ref := range refs {
		if slices.Contains(h.Versions, Ref(ref)) {
			continue
		}
		f, err := FormsTable.Row(tx, domain.NodeOwner, ref)
		if err != nil {
			return History{}, err
		}
		published = append(published, f)
	}
	slices.SortStableFunc(published, func(a, b Form) int { return cmp.Or(cmp.Compare(a.From, b.From), a.Version-b.Version) })
	builtIn := slices.DeleteFunc(BuiltIn(), func(f Form) bool { return f.Code != code || slices.Contains(h.Versions, f.Ref()) })
	return h.with(append(builtIn, published...)...), nil
}

// PutVersion stores a new version of a form and adds it to the form's history. If the head publishes it, its questions
// take the classes of their sections. Otherwise they can only become stricter.
func PutVersion(tx domain.Tx, f Form, byHead bool) error {
	h, err := HistoryOf(tx, f.Code)
	if err != nil {
		return err
	}
	h = h.with(f)
	if byHead {
		h.loosen(f)
	}
	if err := FormsTable.Put(tx, domain.NodeOwner, f.Ref(), f); err != nil {
		return err
	}
	return historyRow.Of(f.Code).Put(tx, h)
}

// with leaves h unchanged, because the built-in histories are shared.
func (h History) with(versions ...Form) History {
	if len(versions) == 0 {
		return h
	}
	next := History{Versions: slices.Clone(h.Versions), Places: map[string]string{}, Questions: map[string]pastQuestion{}}
	maps.Copy(next.Places, h.Places)
	maps.Copy(next.Questions, h.Questions)
	for _, f := range versions {
		next.Versions = append(next.Versions, f.Ref())
		next.identify(f)
		next.tighten(f)
	}
	return next
}

// identify gives each new place of f the id of the question that has moved there, or else a new id.
func (h History) identify(f Form) {
	absent := maps.Clone(h.Questions)
	for section, field := range f.questions {
		delete(absent, h.Places[placeOf(section.Key, field.Key)])
	}
	for _, isSame := range signsOfAMove {
		for section, field := range f.questions {
			place := placeOf(section.Key, field.Key)
			if h.Places[place] != "" {
				continue
			}
			id, moved := domain.First(slices.Sorted(maps.Keys(absent)), func(id string) bool {
				return absent[id].Section != section.Key && isSame(absent[id], field)
			})
			if moved {
				h.Places[place] = id
				delete(absent, id)
			}
		}
	}
	for section, field := range f.questions {
		place := placeOf(section.Key, field.Key)
		h.Places[place] = cmp.Or(h.Places[place], place)
	}
}

// signsOfAMove recognize a question that has left one section in another, surest first. A version holds no ids,
// because it may be written by hand, or by an earlier release.
var signsOfAMove = []func(was pastQuestion, now Field) bool{
	func(was pastQuestion, now Field) bool { return now.Key == MovedKey(was.Section, was.Key) },
	func(was pastQuestion, now Field) bool { return now.Key == was.Key && now.Label.ID == was.Label },
	func(was pastQuestion, now Field) bool { return now.Key == was.Key },
	func(was pastQuestion, now Field) bool { return now.Label.ID == was.Label && now.Kind == was.Kind },
}

// MovedKey is the key for a question that leaves a section, if its own key also names another question of the form.
func MovedKey(section, key string) string {
	const longestStart = 33 // a key has at most 40 characters
	sum := sha256.Sum256([]byte(placeOf(section, key)))
	return fmt.Sprintf("%s_%x", key[:min(len(key), longestStart)], sum[:3])
}

// tighten also covers the retired questions of a section, whose answers are still shown under it.
func (h History) tighten(f Form) {
	for section, field := range f.questions {
		id := h.ID(section.Key, field.Key)
		protection := h.Questions[id].Protection.And(section.protection())
		h.Questions[id] = pastQuestion{section.Key, field.Key, field.Label.ID, field.Kind, protection}
	}
	for id, q := range h.Questions {
		section, _ := f.Section(q.Section)
		q.Protection = q.Protection.And(section.protection())
		h.Questions[id] = q
	}
}

func (h History) loosen(f Form) {
	for section, field := range f.questions {
		delete(h.Questions, h.ID(section.Key, field.Key))
	}
	h.tighten(f)
}

// ID returns the id of the question with a key in a section. It stays the same when the question moves.
func (h History) ID(section, key string) string {
	place := placeOf(section, key)
	return cmp.Or(h.Places[place], place)
}

// protectionAt gives a question that only another balai asks the protection of its section here.
func (h History) protectionAt(section, key string) (p Protection) {
	if id, known := h.Places[placeOf(section, key)]; known {
		return h.Questions[id].Protection
	}
	for _, q := range h.Questions {
		if q.Section == section {
			p = p.And(q.Protection)
		}
	}
	return p
}

// Moves returns the places of was whose questions f asks in another section.
func (h History) Moves(was, f Form) map[string]bool {
	h = h.with(f)
	sectionOf := map[string]string{}
	for section, field := range f.questions {
		sectionOf[h.ID(section.Key, field.Key)] = section.Key
	}
	moved := map[string]bool{}
	for section, field := range was.questions {
		if now, asked := sectionOf[h.ID(section.Key, field.Key)]; asked && now != section.Key {
			moved[placeOf(section.Key, field.Key)] = true
		}
	}
	return moved
}

// questions yields each question of f with its section.
func (f Form) questions(yield func(Section, Field) bool) {
	for _, section := range f.Sections {
		for _, field := range section.Fields {
			if !yield(section, field) {
				return
			}
		}
	}
}
