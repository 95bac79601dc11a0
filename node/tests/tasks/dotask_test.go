package tasks_test

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"

	"serasi/node/domain/care"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/tasktest"
)

// tasksOf returns the tasks of a kind that wait for a user, and those that are due later.
func (u *user) tasksOf(kind string) ([]todo.TaskItem, error) {
	var list struct{ Items, News []todo.TaskItem }
	if derived, isDue := strings.CutPrefix(kind, tasklist.IsDue+" "); isDue {
		var later struct{ Items []care.Due }
		_, err := u.call("GET", "/tasks?limit=100&kind="+derived, "", "", &later)
		for _, d := range later.Items {
			list.Items = append(list.Items, todo.TaskItem{Kind: kind, Case: d.Case, Key: tasklist.KeyOfDue(d)})
		}
		return list.Items, err
	}
	path := "/errands"
	if tasktest.KindOf(kind).Harm == todo.HarmNone && !strings.HasPrefix(kind, tasklist.ToKnow) {
		path = "/day"
	} else if kind != tasklist.ToClass { // the list folds those into one
		path += "?kind=" + url.QueryEscape(kind)
	}
	_, err := u.call("GET", path, "", "", &list)
	return slices.DeleteFunc(append(list.Items, list.News...), func(e todo.TaskItem) bool { return e.Kind != kind }), err
}

// isOfStory tells the task of this round from those that earlier rounds have left.
func (w *world) isOfStory(e todo.TaskItem) bool {
	about := string(e.Case) + string(e.Handoff)
	for _, value := range w.vars {
		if len(value) == 32 && strings.Contains(about, value) {
			return true
		}
	}
	return about == ""
}

func (w *world) doTask(u *user, kind string, answers []string) error {
	var task todo.TaskItem
	err := eventually(func() error {
		list, err := u.tasksOf(kind)
		i := slices.IndexFunc(list, w.isOfStory)
		if i < 0 {
			return errors.Join(errors.New("no such task waits"), err)
		}
		task = list[i]
		return nil
	})
	if err != nil {
		return err
	}
	button, err := w.findButton(u, task)
	if err != nil {
		return err
	}
	origin := u.at.RequestURI()
	if tasktest.KindOf(kind).LeadsOn && !task.Acknowledge {
		origin = ""
	} else if strings.Contains(dom.Attr(button, "href"), "kelompok%3D") {
		origin = afterTask + task.Key
	}
	if err := w.finish(u, button, origin, answers); err != nil {
		return err
	}
	if u.isBackAt(origin) && u.buttonOf(task) != nil {
		return errors.New("the list still shows it")
	}
	if task.Handoff != "" {
		virtual.Sleep(3 * time.Second) // it must stay away when the ledger has the step
	}
	left, err := u.tasksOf(kind)
	if slices.ContainsFunc(left, func(e todo.TaskItem) bool { return e.Key == task.Key }) {
		return u.explain(errors.New("it still waits"))
	}
	return err
}

// findButton looks on Hari ini and its further pages. In one situation it prefers the first page of the case.
func (w *world) findButton(u *user, task todo.TaskItem) (*html.Node, error) {
	if w.situation == returning && task.Case != "" && u.get("/kasus/"+string(task.Case)) == nil && u.buttonOf(task) != nil {
		return u.buttonOf(task), nil
	}
	pages := []string{"/"}
	if derived, isDue := strings.CutPrefix(task.Kind, tasklist.IsDue+" "); isDue {
		pages = append(pages, "/?bagian=nanti&jenis="+derived)
	}
	for ; len(pages) > 0; pages = pages[1:] {
		if err := u.get(pages[0]); err != nil {
			return nil, err
		}
		if button := u.buttonOf(task); button != nil {
			return button, nil
		}
		for _, a := range dom.Elements(u.page, "a") {
			href := dom.Attr(a, "href")
			if dom.Attr(a, "rel") == "next" || pages[0] == "/" && strings.HasPrefix(href, "/?kelompok=") {
				pages = append(pages, href)
			}
		}
	}
	return nil, fmt.Errorf("no row has a button for %s", task.Form)
}

func (u *user) buttonOf(task todo.TaskItem) *html.Node {
	for _, n := range dom.Elements(u.page, "a", "button") {
		href, sent := dom.Attr(n, "href"), dom.Values(dom.Ancestor(n, "form"))
		switch {
		case n.Data == "a" && !dom.HasClass(n, "button"):
		case strings.Contains(href, "tugas="+task.Key), sent.Get("key") == task.Key,
			tasktest.KindOf(task.Kind).LeadsOn && href == task.Form,
			task.Version != 0 && strings.HasPrefix(sent.Get("kasus"), string(task.Case)): // it assigns the proposed worker
			return n
		}
	}
	return nil
}

func (w *world) doNextStep(u *user, answers []string) error {
	origin := "/kasus/" + w.vars["case"]
	if err := u.get(origin); err != nil {
		return err
	}
	before := dom.WithClass(u.page, "step")
	i := slices.IndexFunc(dom.Elements(before, "a", "button"), func(n *html.Node) bool { return dom.HasClass(n, "main") })
	if i < 0 {
		return u.explain(errors.New("the next step has no button"))
	}
	button := dom.Elements(before, "a", "button")[i]
	if button.Data == "button" && answers != nil { // the form stands in place
		button = nil
	}
	if err := w.finish(u, button, origin, answers); err != nil {
		return err
	}
	if what := dom.Text(dom.WithClass(before, "what")); what == dom.Text(dom.WithClass(dom.WithClass(u.page, "step"), "what")) {
		return fmt.Errorf("the next step is still %q", what)
	}
	return nil
}

// mostForms is how many forms one task may take. An assessment has one for each section.
const mostForms = 14

// finish presses a button, gives the answers, and goes on until the user is back at origin, if there is one.
func (w *world) finish(u *user, button *html.Node, origin string, answers []string) error {
	if button != nil {
		if err := u.press(button, nil); err != nil {
			return err
		}
	}
	for _, line := range answers {
		own, err := u.answer(w.expand(line))
		if !own {
			origin, err = "", w.do(line, nil)
		}
		if err != nil {
			return err
		}
	}
	for n := 0; origin != "" && !u.isBackAt(origin); n++ {
		if n == mostForms {
			return u.explain(fmt.Errorf("saving does not return to %s", origin))
		}
		if _, err := u.answer("press main"); err != nil {
			return err
		}
	}
	return nil
}

// afterTask and a key are the origin of a folded task. Saving it leads to the next task, or to the list after the last.
const afterTask = "the task after "

// isBackAt allows for a further page of the list that has become empty, and so leads to the first.
func (u *user) isBackAt(origin string) bool {
	if key, folded := strings.CutPrefix(origin, afterTask); folded {
		task := u.at.Query().Get("tugas")
		return u.at.Path == "/" || strings.Contains(task, "kelompok=") && !strings.HasPrefix(task, key)
	}
	isFurtherPage := strings.Contains(origin, "dari=") || strings.Contains(origin, "kelompok=")
	return u.at.RequestURI() == origin || u.at.RequestURI() == "/" && isFurtherPage
}

// answer does a line below a task, and reports whether it is one for the browser.
func (u *user) answer(line string) (bool, error) {
	verb, args, _ := strings.Cut(line, " ")
	target, fields, _ := strings.Cut(args, " ")
	target = strings.ReplaceAll(target, "+", " ")
	switch verb {
	case "shows":
		for name, want := range pairsOf(args) {
			if got := dom.Values(u.page)[name]; !slices.Contains(got, want[0]) {
				return true, u.explain(fmt.Errorf("%s is %q, want %q", name, got, want))
			}
		}
		return true, nil
	case "open", "press":
		for _, n := range dom.Elements(u.page, map[string]string{"open": "a", "press": "button"}[verb]) {
			if slices.ContainsFunc(namesOf(n), func(name string) bool { return strings.HasSuffix(name, target) }) {
				return true, u.press(n, pairsOf(fields))
			}
		}
		return true, u.explain(fmt.Errorf("nothing to %s for %q", verb, target))
	}
	return false, nil
}
