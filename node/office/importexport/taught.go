package importexport

import (
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// A WordMeaning is a word of a table that is in none of the program's lists, and what the balai means by it.
type WordMeaning struct {
	List   string `json:"list" doc:"Such as ppks, ragam or sex"`
	Word   string `json:"word"`
	Code   string `json:"code,omitempty" doc:"Empty: not known, or to be forgotten"`
	Column int    `json:"column,omitempty" doc:"From 0; set by the node"`
	Rows   int    `json:"rows,omitempty" doc:"How many rows have it; set by the node"`
}

func (w WordMeaning) key() string { return w.List + " " + foldKey(w.Word) }

const (
	maxTaught   = 2000 // headings, and words
	maxUnlisted = 20   // words that one dry run asks about
)

var taughtRow = stored.Setting[taughtWords]{ID: "import words"}

// taughtWords are what the people of this balai have matched by hand.
type taughtWords struct {
	Headings map[string]Target `json:"headings"`          // by kind of import and folded heading
	Codes    map[string]string `json:"codes"`             // by WordMeaning.key
	Layouts  []taughtLayout    `json:"layouts,omitempty"` // the latest last
}

func loadTaught(tx domain.Tx) (taughtWords, error) {
	t := taughtWords{Headings: map[string]Target{}, Codes: map[string]string{}}
	if _, err := taughtRow.Get(tx, &t); err != nil {
		return t, fmt.Errorf("read the words taught for imports: %w", err)
	}
	return t, nil
}

// learnMapping remembers the answers in u, and where its targets differ from those it had. To leave a column out by
// hand is not remembered: the next table would lose it without anybody having said so. What a question was about
// holds for this layout only: the same heading may mean something else beside other columns.
func learnMapping(tx domain.Tx, u Upload, had []Target, words []WordMeaning) error {
	t, err := loadTaught(tx)
	if err != nil {
		return err
	}
	t.learnLayout(u, had)
	for i, target := range u.Targets {
		asked := slices.ContainsFunc(u.Questions, func(q ImportQuestion) bool { return q.sets(i) })
		if heading := foldKey(u.Headings[i]); heading != "" && target != had[i] && !asked {
			key := u.Holds() + " " + heading
			if delete(t.Headings, key); target != Ignored && target != "note" && len(t.Headings) < maxTaught {
				t.Headings[key] = target
			}
		}
	}
	for _, w := range words {
		if delete(t.Codes, w.key()); w.Code != "" && foldKey(w.Word) != "" && len(t.Codes) < maxTaught {
			t.Codes[w.key()] = w.Code
		}
	}
	return taughtRow.Put(tx, t)
}

// wordTally counts the unlisted words of a dry run.
type wordTally struct {
	at    map[string]int
	words []WordMeaning
}

func (t *wordTally) add(words []WordMeaning) {
	for _, w := range words {
		key := w.key()
		if _, seen := t.at[key]; !seen {
			t.at[key], t.words = len(t.words), append(t.words, w)
		}
		t.words[t.at[key]].Rows++
	}
}

// toKeep returns the most frequent unknown words, and all taught ones: the run must read as the dry run did.
func (t *wordTally) toKeep() (out []WordMeaning) {
	slices.SortStableFunc(t.words, func(a, b WordMeaning) int { return b.Rows - a.Rows })
	unknown := 0
	for _, w := range t.words {
		if w.Code == "" {
			unknown++
		}
		if w.Code != "" || unknown <= maxUnlisted && foldKey(w.Word) != "" {
			out = append(out, w)
		}
	}
	return out
}
