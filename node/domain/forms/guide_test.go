package forms_test

import (
	"os"
	"regexp"
	"testing"

	"serasi/node/domain/forms"
)

func TestTheGuidesCompleteFormIsAccepted(t *testing.T) {
	page, err := os.ReadFile("../../../deploy/guide/reference/forms.md")
	if err != nil {
		t.Fatal(err)
	}
	example := regexp.MustCompile("(?s)## A complete form\n.*?```json\n(.*?)```").FindSubmatch(page)
	if example == nil {
		t.Fatal("the guide has no complete form")
	}
	if _, err := forms.Read(example[1]); err != nil {
		t.Error(err)
	}
}
