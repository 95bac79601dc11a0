package directory

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"serasi/node/domain"
)

// Names gives every balai its name, place and time zone. It answers from memory, so it may be asked inside a
// transaction. The zero value is ready for use, and a Directory keeps it current.
type Names struct {
	loading sync.Mutex // keeps a slow load from replacing a later one
	current atomic.Pointer[knownNames]
}

type knownNames struct {
	plates  map[domain.BalaiCode]Nameplate // also of former members, which case histories still name
	members []domain.BalaiCode
}

func (n *Names) known() *knownNames { return cmp.Or(n.current.Load(), &knownNames{}) }

// Of returns the nameplate of a balai. It is empty for the empty code.
func (n *Names) Of(code domain.BalaiCode) Nameplate {
	if plate, found := n.known().plates[code]; found {
		return plate
	}
	return Profile{Code: code}.Nameplate()
}

// Spoken is short for Of(code).Spoken().
func (n *Names) Spoken(code domain.BalaiCode) string { return n.Of(code).Spoken() }

// codeOrNumber matches a code together with the rest of a case number, path or file name that holds it.
var codeOrNumber = regexp.MustCompile(`[-/@=]?\b[A-Z][A-Z0-9]{2,7}\b(?:[-/=.]\w+)*|serasi [a-z][^.,;]*`)

// InText replaces the codes of balai by their names in a sentence that the program wrote. Numbers and command
// lines keep their codes. Do not pass it what a user typed.
func (n *Names) InText(text string) string {
	plates := n.known().plates
	return codeOrNumber.ReplaceAllStringFunc(text, func(word string) string {
		plate, found := plates[domain.BalaiCode(word)]
		if !found || strings.Contains(plate.Name, word) && strings.Contains(text, plate.Short()) {
			return word
		}
		return plate.Spoken()
	})
}

// Names returns the names of all balai.
func (d *Directory) Names() *Names { return d.cfg.Names }

// OtherMembers returns the balai that staff may choose, in the order of their names.
func (d *Directory) OtherMembers() (others []Nameplate) {
	for _, code := range d.cfg.Members() {
		if code != d.cfg.Balai {
			others = append(others, d.cfg.Names.Of(code))
		}
	}
	slices.SortFunc(others, func(a, b Nameplate) int { return cmp.Compare(a.Short(), b.Short()) })
	return others
}

// loadNames reads the names from the stored profiles.
func (d *Directory) loadNames(members []domain.BalaiCode) error {
	names := d.cfg.Names
	names.loading.Lock()
	defer names.loading.Unlock()
	kept, err := d.storedEntries()
	if err != nil {
		return err
	}
	plates := map[domain.BalaiCode]Nameplate{}
	for _, code := range members {
		plates[code] = Profile{Code: code}.Nameplate()
	}
	for code := range kept {
		if p, ok := d.profileOf(kept, code); ok {
			plates[code] = p.Nameplate()
		}
	}
	err = d.cfg.ViewImpersonal(func(tx domain.Tx) error {
		own, err := d.storedProfile(tx)
		plates[d.cfg.Balai] = own.Nameplate()
		return err
	})
	if err != nil {
		return err
	}
	d.markNamesakes(plates, members)
	names.current.Store(&knownNames{plates, members})
	return nil
}

// markNamesakes adds the code to the name of another member if two members use that name. Staff could otherwise
// send a file to the wrong one.
func (d *Directory) markNamesakes(plates map[domain.BalaiCode]Nameplate, members []domain.BalaiCode) {
	users := map[string]int{}
	for _, code := range members {
		users[nameKey(plates[code].Name)]++
	}
	for _, code := range members {
		plate := plates[code]
		if code != d.cfg.Balai && users[nameKey(plate.Name)] > 1 {
			plate.Name += " (" + string(code) + ")"
			plates[code] = plate
		}
	}
}
