package demo

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"serasi/cmd/serasi/internal/cli/files"
)

const bookmarksFile = "stories.json"

// bookmarks say how far the visitor has come in the stories. They are kept in the demo's folder, like the work that was done.
type bookmarks struct {
	Current string         `json:"current"` // the story whose button was pressed last
	Passed  map[string]int `json:"passed"`  // by story: how many steps were passed by pressing their buttons
}

// readBookmarks takes a missing or damaged file for a visitor who has not begun.
func readBookmarks(dir string) (*bookmarks, error) {
	text, err := os.ReadFile(filepath.Join(dir, bookmarksFile))
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("read the progress of the stories: %w", err)
	}
	var marks bookmarks
	if json.Unmarshal(text, &marks) != nil || marks.Passed == nil {
		marks = bookmarks{Current: demoTours[0].ID, Passed: map[string]int{}}
	}
	return &marks, nil
}

// nextStep is the index of the step to offer, or len(t.Steps) if the story is finished.
// The ledger also knows of steps that were taken without the start page.
func (t demoTour) nextStep(marks *bookmarks, acts []string) int {
	next := min(max(marks.Passed[t.ID], 0), len(t.Steps))
	for i, step := range t.Steps {
		if slices.Contains(acts, step.Act) {
			next = max(next, i+1)
		}
	}
	return next
}

// passesByPress reports whether pressing a step's button moves the story on. It never passes a step that the ledger must confirm.
func (t demoTour) passesByPress(next, pressed int) bool {
	if pressed < next {
		return false
	}
	return !slices.ContainsFunc(t.Steps[next:pressed+1], func(s tourStep) bool { return s.Act != "" })
}

// notePress moves the bookmarks if the request comes from a step of a story.
func (l *lobby) notePress(r *http.Request) error {
	query := r.URL.Query()
	at := slices.IndexFunc(demoTours, func(t demoTour) bool { return t.ID == query.Get("story") })
	if at < 0 {
		return nil
	}
	tour := demoTours[at]
	pressed, err := strconv.Atoi(query.Get("step"))
	isStep := err == nil && pressed >= 0 && pressed < len(tour.Steps)
	if !isStep {
		return nil
	}
	acts := l.observer.look(r.Context()).Acts[tour.ID]
	l.marksMu.Lock()
	defer l.marksMu.Unlock()
	marks := &bookmarks{Current: tour.ID, Passed: maps.Clone(l.marks.Load().Passed)}
	if tour.passesByPress(tour.nextStep(marks, acts), pressed) {
		marks.Passed[tour.ID] = pressed + 1
	}
	l.marks.Store(marks)
	text, err := json.Marshal(marks)
	if err != nil {
		return err
	}
	return files.WriteUnflushed(filepath.Join(l.Dir, bookmarksFile), text, 0o600)
}
