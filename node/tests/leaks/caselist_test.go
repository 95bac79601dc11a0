package leaks_test

import (
	"encoding/json"
	"net/url"

	"serasi/node/client"
)

func withFilter(path, filter string) string {
	return rest + path + "?filter=" + url.QueryEscape(filter)
}

// questionsAboutEveryAttribute counts, filters and sorts by each attribute that the case list offers to a reader.
func (w *world) questionsAboutEveryAttribute(by *account) (all []address) {
	got := by.get(rest + "/case-list/attributes")
	if !got.ok() {
		return nil
	}
	var attributes client.Page[client.CaseAttribute]
	if err := json.Unmarshal(got.body, &attributes); err != nil || len(attributes.Items) == 0 {
		w.t.Fatalf("%s gets no attributes: %v", by.name, err)
	}
	for _, a := range attributes.Items {
		all = append(all,
			address{url: withFilter("/case-list/count", "by="+a.Name), route: "countCases"},
			address{url: withFilter("/case-list", a.Name+"=*&sort="+a.Name+"&column="+a.Name), route: "filterCases"})
	}
	return all
}
