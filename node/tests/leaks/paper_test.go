package leaks_test

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// printPage returns a page as the worker sees it, who leads every case.
func printPage(t *testing.T, b *nodetest.Balai, path string) string {
	t.Helper()
	jar, _ := cookiejar.New(nil) // it fails only for bad options
	browser := &http.Client{Transport: virtual.Transport(t), Jar: jar}
	defer browser.CloseIdleConnections()
	answer, err := browser.PostForm(b.URL()+"/masuk", url.Values{"login": {"worker"}, "password": {nodetest.Password}, "_kembali": {path}})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = answer.Body.Close() }()
	page, err := io.ReadAll(answer.Body)
	if err != nil || answer.StatusCode != http.StatusOK {
		t.Fatalf("no page at %s: %s, %v", path, answer.Status, err)
	}
	return string(page)
}

func TestProtectedPeopleArePrintedAlone(t *testing.T) {
	virtual.Test(t, testProtectedPeopleArePrintedAlone)
}

func testProtectedPeopleArePrintedAlone(t *testing.T) {
	type object = map[string]any
	c := nodetest.Start(t, nil, "TMG", "KPG")
	b := c.Of("TMG")
	b.GrantAllToHead()
	var dormitory care.Dormitory
	beds := []care.Bed{{Name: "1"}, {Name: "2"}, {Name: "3"}}
	b.Must("head", http.MethodPost, "/houses", object{"name": "Cempaka", "beds": beds}, &dormitory)
	people := []string{"Qxordinary", "Qxconfidential", "Qxrestricted"}
	var cases, offers []string
	for i, marker := range people {
		intake := object{}
		if marker == "Qxconfidential" {
			intake["secrecy"] = []domain.ConfidentialityGroup{domain.SecretHIV}
		}
		id := b.Open(marker, intake).ID
		at := "/cases/" + string(id)
		b.Must("worker", http.MethodPost, at+"/stays", care.Admission{Bed: dormitory.Beds[i].ID, From: domain.DayOf(b.Now().UTC())}, nil)
		medicine := object{"name": marker + "vir", "dose": "1 tablet", "prescriber": "dr. Laksmi", "times": []string{"09:00"}}
		b.Must("worker", http.MethodPost, at+"/medicines", medicine, nil)
		offer := b.Offer(id, "KPG", object{"reason": marker})
		cases, offers = append(cases, string(id)), append(offers, string(offer.ID))
	}
	b.Must("head", http.MethodPut, "/cases/"+cases[2]+"/restriction", object{"why": "diminta oleh wali"}, nil)

	wantOnly := func(path string, person int) string {
		page := printPage(t, b, path)
		for i, marker := range people {
			if strings.Contains(page, marker) != (i == person) {
				t.Errorf("%s must print %s alone, and is wrong about %s", path, people[person], marker)
			}
		}
		return page
	}
	list, charts := "/wisma/"+string(dormitory.ID)+"/cetak", "/wisma/"+string(dormitory.ID)+"/kartu-obat"
	for _, paper := range []struct {
		shared, own string
		ids         []string
	}{
		{list, list + "?pm=", cases},
		{charts, charts + "?pm=", cases},
		{"/rujukan/cetak?" + url.Values{"h": offers}.Encode(), "/rujukan/cetak?h=", offers},
	} {
		shared := wantOnly(paper.shared, 0)
		for i := 1; i < len(people); i++ {
			wantOnly(paper.own+paper.ids[i], i)
			if !strings.Contains(shared, `href="`+paper.own+paper.ids[i]) {
				t.Errorf("%s does not lead to the sheet of %s", paper.shared, people[i])
			}
		}
	}
	c.Check()
}
