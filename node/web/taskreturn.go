package web

import (
	"html"
	"net/http"
	"net/url"
	"strings"

	"serasi/node/domain"
	"serasi/node/web/parts/paths"
)

// The link of a task names the task and the page that listed it. The frame passes both on through
// redirects and forms. When a form has ended the task, its redirect leads to that page instead. So no
// handler has to know of tasks, and a task may take several forms.
const (
	queryTask = "tugas"
	fieldTask = "_tugas"
)

// A taskRef is the key of a task, followed by the address of the page that listed it.
type taskRef string

const taskKeyLength = 32

// parseTaskRef returns "" unless text has a key and an address of this site.
func parseTaskRef(text string) taskRef {
	if len(text) <= taskKeyLength || len(text) > maxQuery/4 {
		return ""
	}
	ref := taskRef(text)
	if !domain.IsID(ref.key()) || paths.Local(ref.origin()) != ref.origin() {
		return ""
	}
	return ref
}

func (r taskRef) key() string    { return string(r[:taskKeyLength]) }
func (r taskRef) origin() string { return string(r[taskKeyLength:]) }

func (r taskRef) addTo(address string) string {
	u, err := url.Parse(address)
	if err != nil || u.Host != "" {
		return address
	}
	query := u.Query()
	query.Set(queryTask, string(r))
	u.RawQuery = query.Encode()
	return u.String()
}

func (r taskRef) hiddenField() string {
	if r == "" {
		return ""
	}
	return `<input type="hidden" name="` + fieldTask + `" value="` + html.EscapeString(string(r)) + `">`
}

// TaskLink returns a link to the form of a task, from which the visitor returns to this page.
func (v *PageRequest) TaskLink(form, key string) string {
	if v.Request.Method != http.MethodGet {
		return form
	}
	return TaskLinkThen(form, key, v.Here())
}

// TaskLinkThen returns a link to the form of a task, which leads to the page at then once the task has ended.
func TaskLinkThen(form, key, then string) string { return taskRef(key + then).addTo(form) }

// Here returns the address of this page, without the task that led to it.
func (v *PageRequest) Here() string {
	query := v.Request.URL.Query()
	query.Del(queryTask)
	return paths.WithQuery(v.Request.URL.Path, query)
}

// taskOfRequest returns the task that the visitor is working on, or "".
func (v *PageRequest) taskOfRequest() taskRef {
	if !v.SignedIn() || repeatable[v.route] {
		return ""
	}
	if v.Request.Method == http.MethodPost {
		ref := parseTaskRef(v.Request.PostForm.Get(fieldTask))
		if ref == "" || !ref.isOpen(v) { // this form is other work, then
			return ""
		}
		return ref
	}
	if ref := parseTaskRef(v.Query(queryTask)); ref != "" {
		return ref
	}
	from, err := url.Parse(v.Request.Referer()) // a link on the page of the task
	if err != nil || from.Host != v.Request.Host || v.Request.URL.Path == "/" {
		return ""
	}
	return parseTaskRef(from.Query().Get(queryTask))
}

func (r taskRef) isOpen(v *PageRequest) bool {
	open, err := v.site.cfg.TaskIndex.IsOpen(v.Ctx, v.By, r.key(), v.CaseID())
	v.WarnIf(err, "whether a task has ended is not known")
	return open || err != nil
}

// redirectTarget returns where a redirect to address leads while the visitor works on a task.
func (r taskRef) redirectTarget(v *PageRequest, address string) string {
	switch {
	case r == "", address == "/", address == r.origin(), strings.HasPrefix(address, "/masuk"):
		return address
	case v.Request.Method == http.MethodPost && !r.isOpen(v):
		return r.origin()
	}
	return r.addTo(address)
}
