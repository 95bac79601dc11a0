package demo

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// playApps opens the APIs of the first balai to a hospital and to a district, unless an earlier start did.
func (d *Cluster) playApps(ctx context.Context) error {
	first := d.State.Nodes[0]
	if first.Public == "" || d.State.AppToken != "" {
		return nil
	}
	chief := d.As(first.Code, Head)
	hospital, err1 := ConnectApp(ctx, chief, client.PartnerBody{Name: "RSUD Contoh Jebres", Kind: "rumah sakit"}, client.AppTerms{
		Purpose: "Rujukan pasien yang pulang dari rawat inap", Scopes: []string{"fhir", "referrals", "changes", "directory"},
	})
	office, err2 := ConnectApp(ctx, chief, client.PartnerBody{Name: "Dinsos Contoh Sragen", Kind: "dinsos"}, client.AppTerms{
		Purpose: "Rujukan dari sistem layanan kabupaten", Scopes: []string{"referrals", "requests", "results", "months"},
	})
	if err := cmp.Or(err1, err2); err != nil {
		return fmt.Errorf("the programs of partners: %w", err)
	}
	if err := chief.SetOpenData(ctx, client.OpenDataInput{On: true}); err != nil {
		return fmt.Errorf("the programs of partners: %w", err)
	}
	const referral = `{"number":"460/DINSOS/17","name":"Marsudi","born":"1971","sex":"L","by":"Wiwik Contoh","agrees":"person",
		"need":"Kaki kanan diamputasi setelah kecelakaan; ingin bekerja lagi sebagai penjahit.",
		"documents":[{"title":"Surat pengantar","kind":"letter","content":"U3VyYXQgcGVuZ2FudGFyIGNvbnRvaC4K"}]}`
	if err := d.postAsApp(ctx, office, first.Public+"/partner/v1/referrals", "application/json", referral); err != nil {
		return err
	}
	if err := d.postAsApp(ctx, hospital, first.Public+"/fhir", FHIRType, HospitalReferral("RJK-0412", "Darmanto Hadi")); err != nil {
		return err
	}
	d.State.AppToken = hospital
	if err := d.askAppsBack(ctx, d.As(first.Code, Worker)); err != nil {
		return err
	}
	return d.save()
}

// askAppsBack puts a question to each program that has referred. That gives it something to read, and keeps the
// supervisor's day short: it is the partner's turn.
func (d *Cluster) askAppsBack(ctx context.Context, staff *client.Client) error {
	all, err := staff.ListInbound(ctx, client.ListInboundQuery{Filter: "owed"})
	for _, r := range all.Items {
		if r.State == "sent" && r.PartnerName != demoDistrictDesk && err == nil {
			_, err = staff.WriteInbound(ctx, r.ID, client.NewPartnerMessage{
				Message: "Kapan PM dapat datang, dan siapa yang mengantar?",
				Due:     d.now().In(format.WIB).AddDate(0, 0, 3).Format(time.DateOnly),
			})
		}
	}
	return err
}

// ConnectApp registers a partner unless a start that was cut short did, and returns a token for its program.
func ConnectApp(ctx context.Context, chief *client.Client, who client.PartnerBody, terms client.AppTerms) (token string, err error) {
	known, err := chief.ListPartners(ctx, client.ListPartnersQuery{Q: who.Name})
	if err != nil {
		return "", err
	}
	var code string
	if len(known.Items) > 0 {
		code = known.Items[0].Code
	} else if made, err := chief.AddPartner(ctx, who); err != nil {
		return "", err
	} else {
		code = made.Code
	}
	_, err1 := chief.SetAppTerms(ctx, code, terms)
	app, err2 := chief.AddAppToken(ctx, code, client.NewAppToken{})
	if err := cmp.Or(err1, err2); err != nil {
		return "", err
	}
	return app.Tokens[len(app.Tokens)-1].Secret, nil
}

// postAsApp sends a message as the program of a partner does.
func (d *Cluster) postAsApp(ctx context.Context, token, address, media, body string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", "Bearer "+token)
	req.Header.Set("Content-Type", media)
	resp, err := d.connections(FreshConnections).Do(req)
	if err != nil {
		return err
	}
	answer, err := io.ReadAll(resp.Body)
	if resp.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s: %s: %s", address, resp.Status, answer)
	}
	return cmp.Or(err, resp.Body.Close())
}
