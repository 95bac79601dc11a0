package i18n

import (
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/nicksnyder/go-i18n/v2/i18n"
	"golang.org/x/text/language"

	"serasi/node/domain"
)

//go:embed catalogue/*.json
var catalogueFiles embed.FS

// A lazyCatalogue hands a text to the library when it is first asked for. There a text takes ten
// times its length, and a balai shows few of them in two languages.
type lazyCatalogue struct {
	unit   string
	mu     sync.RWMutex // guards the two below
	bundle *i18n.Bundle
	unread map[language.Tag][]unreadText // sorted by id
}

// An unreadText is an entry of the catalogue's files. Its JSON is empty once the library has it.
type unreadText struct{ id, json string }

// packTexts puts all texts into one string, which takes half the memory of the map.
func packTexts(texts map[string]json.RawMessage) []unreadText {
	size := 0
	for id, raw := range texts {
		size += len(id) + len(raw)
	}
	var all strings.Builder
	all.Grow(size)
	packed := make([]unreadText, 0, len(texts))
	for _, id := range slices.Sorted(maps.Keys(texts)) {
		start := all.Len()
		all.WriteString(id)
		all.Write(texts[id])
		entry := all.String()[start:]
		packed = append(packed, unreadText{entry[:len(id)], entry[len(id):]})
	}
	return packed
}

// Each catalogue is read once, when the first node needs it: its files are part of the program.
var (
	balaiCatalogue  = sync.OnceValues(func() (*lazyCatalogue, error) { return readCatalogue("balai") })
	sentraCatalogue = sync.OnceValues(func() (*lazyCatalogue, error) { return readCatalogue("sentra") })
)

func readCatalogue(unit string) (*lazyCatalogue, error) {
	c := &lazyCatalogue{unit: unit, bundle: i18n.NewBundle(language.Indonesian), unread: map[language.Tag][]unreadText{}}
	for lang, tag := range tags {
		texts := map[string]json.RawMessage{}
		names, err := fs.Glob(catalogueFiles, "catalogue/*."+string(lang)+".json") // care.id.json is the part of care in Indonesian
		if err != nil {
			return nil, fmt.Errorf("catalogue: %w", err)
		}
		for _, name := range names {
			raw, err := catalogueFiles.ReadFile(name)
			if err == nil {
				err = json.Unmarshal(raw, &texts)
			}
			if err != nil {
				return nil, fmt.Errorf("catalogue %s: %w", path.Base(name), err)
			}
		}
		c.unread[tag] = packTexts(texts)
		if err := c.bundle.AddMessages(tag); err != nil { // so that the library knows the language
			return nil, fmt.Errorf("catalogue: %w", err)
		}
	}
	return c, nil
}

// localize returns a text, and the language that has it.
func (c *lazyCatalogue) localize(l *i18n.Localizer, tag language.Tag, ask *i18n.LocalizeConfig) (string, language.Tag, error) {
	if err := c.read(tag, ask.MessageID); err != nil {
		return "", tag, err
	}
	c.mu.RLock()
	defer c.mu.RUnlock()
	return l.LocalizeWithTag(ask) //nolint:wrapcheck // callers only ask whether there is one
}

// read gives the library a text in a language, or in Indonesian if that language lacks it.
func (c *lazyCatalogue) read(tag language.Tag, id string) error {
	c.mu.RLock()
	texts, raw := c.unread[tag], ""
	at, known := slices.BinarySearchFunc(texts, id, func(t unreadText, id string) int { return strings.Compare(t.id, id) })
	if known {
		raw = texts[at].json
	}
	c.mu.RUnlock()
	switch {
	case !known && tag != language.Indonesian:
		return c.read(language.Indonesian, id)
	case raw == "":
		return nil
	}
	m := &i18n.Message{ID: id}
	into := any(&m.Other)
	if strings.HasPrefix(raw, "{") { // it has forms for numbers
		into = m
	}
	if err := json.Unmarshal([]byte(raw), into); err != nil {
		return fmt.Errorf("catalogue: %s: %w", id, err)
	}
	if tag == language.Indonesian { // which has no other plural form
		m.Other = domain.Indonesian.WithUnit(c.unit).NameUnit(m.Other)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	texts[at].json = ""
	if err := c.bundle.AddMessages(tag, m); err != nil {
		return fmt.Errorf("catalogue: %s: %w", id, err)
	}
	return nil
}
