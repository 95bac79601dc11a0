package staffapi_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"serasi/node/api/staffapi"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// newPrivacy builds the real service for privacy on the store of the test.
func (w *world) newPrivacy() *privacy.Service {
	w.t.Helper()
	p, err := privacy.New(privacy.Config{
		Accounts: w.accounts.Accounts, Zone: time.UTC, RemoveFromIndex: func(domain.CaseID) {},
		Shred: func(_ context.Context, owners ...string) error {
			w.store.Drop(func(k domaintest.Key) bool { return slices.Contains(owners, k.Owner) })
			return nil
		},
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return p
}

func (d accountsPort) StartSecondFactor(ctx context.Context, who access.SignIn) (access.SecondFactor, error) {
	by, err := d.Accounts.SignIn(ctx, access.Credentials{Login: who.Login, Password: who.Password, Code: who.Code})
	if err != nil {
		return access.SecondFactor{}, err
	}
	return d.Accounts.StartSecondFactor(ctx, by)
}

func (d accountsPort) ConfirmSecondFactor(ctx context.Context, who access.SignIn, first string, want staffapi.NewToken) (recovery []string, in staffapi.SignedIn, err error) {
	by, err := d.SignIn(ctx, access.Credentials{Login: who.Login, Password: who.Password, Code: who.Code, Via: "api"})
	if err != nil {
		return nil, in, err
	}
	if recovery, err = d.Accounts.ConfirmSecondFactor(ctx, by, first); err != nil {
		return nil, in, err
	}
	in.Bearer, in.Token, err = d.CreateToken(ctx, by, want)
	return recovery, in, err
}

func (d accountsPort) ReviewLinks(ctx context.Context, _ string, putBack bool) ([]string, error) {
	return d.Accounts.ReviewLinks(ctx, putBack)
}

func (d accountsPort) AskNewAdmin(ctx context.Context, token, login, name string) (access.AdminRequest, error) {
	if token != "folder" {
		return access.AdminRequest{}, domain.Forbidden.Because("this is not the token in the data folder of the node")
	}
	return d.Accounts.AskNewAdmin(ctx, login, name)
}

func (d accountsPort) FirstLink(ctx context.Context, token string) (access.AccountLink, error) {
	if token != "folder" {
		return access.AccountLink{}, domain.Forbidden.Because("this is not the token in the data folder of the node")
	}
	return d.Accounts.FirstLink(ctx)
}

func (d accountsPort) ClaimLink(ctx context.Context, in access.LinkClaim, want staffapi.NewToken) (out access.Admitted, signed staffapi.SignedIn, err error) {
	by, out, err := d.Accounts.ClaimLink(ctx, in)
	if err != nil {
		return out, signed, err
	}
	signed.Bearer, signed.Token, err = d.CreateToken(ctx, by, want)
	return out, signed, err
}

// row stores a case as the features on people read it, and returns its address.
func (w *world) row(id domain.CaseID, state domain.State, lead string) string {
	w.t.Helper()
	c := domain.Case{ID: id, Number: "SRK-2026-00001", Person: "p", State: state, Lead: w.users[lead].ID, Unit: "anak"}
	who := domain.Person{ID: "p", Cases: []domain.CaseID{id}, Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Sri Rahayu"}}}
	err := w.store.Update(w.t.Context(), func(tx domain.Tx) error {
		if err := tx.Put(table.Persons, string(id), "p", who); err != nil {
			return err
		}
		return tx.Put(table.Cases, string(id), string(id), c)
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return base + "/cases/" + string(id)
}

// staff makes an account with a token.
func (w *world) staff(login string, role domain.Role, scopes ...access.Scope) {
	w.t.Helper()
	by, err := w.accounts.Authenticate(w.t.Context(), w.tokens["sari"])
	if err != nil {
		w.t.Fatal(err)
	}
	w.hire(by, login, role)
	w.token(login, scopes...)
}

// guarded is a world that also has a DPO and a supervisor.
func guarded(t testing.TB) *world {
	w := newWorld(t)
	w.staff("dpo", domain.DPO, "read", "write", "stepup")
	w.staff("boss", domain.Supervisor, "read", "write")
	return w
}

// everyPrivacyCall does each call of the features for people and privacy once.
func everyPrivacyCall(w *world, do doer) {
	t := w.t
	w = guarded(t)
	at := w.row("0000000000000000000000000000c001", domain.Open, "boss")
	id := func(a answer) string {
		var out struct{ ID string }
		a.into(&out)
		return out.ID
	}
	budi := string(w.users["budi"].ID)
	do(w, "budi", "GET", base+"/colleagues", "", 200)
	do(w, "sari", "PUT", base+"/me/alerts", `{"mail":"sari@balai.test","phone":"0800-0000-0001"}`, 200)
	if got := do(w, "sari", "GET", base+"/me/alerts", "", 200).Body.String(); !strings.Contains(got, "+6280000000001") {
		t.Errorf("alerts %s", got)
	}
	do(w, "sari", "POST", base+"/me/alerts/arrived", `{"mail":true,"phone":false}`, 409)
	do(w, "sari", "POST", base+"/me/alerts/arrived", `{"mail":false,"phone":false}`, 200)
	look := base + "/me/display"
	do(w, "budi", "GET", look, "", 404)
	do(w, "budi", "PUT", look, `{"lang":"en","theme":"kontras","text":"150","motion":"still","font":"atkinson","keys":"on"}`, 200)
	if got := do(w, "budi", "GET", look, "", 200).Body.String(); !strings.Contains(got, `"kontras"`) {
		t.Errorf("display %s", got)
	}
	w.do("budi", "PUT", look, `{"lang":"en","theme":"pink","text":"150","motion":"still","font":"system","keys":"on"}`).want(422).fault("body.theme")
	do(w, "boss", "POST", at+"/team", `{"user":"`+budi+`","as":"psikolog"}`, 201)
	if got := do(w, "budi", "GET", at+"/team", "", 200).Body.String(); !strings.Contains(got, "psikolog") {
		t.Errorf("team %s", got)
	}
	do(w, "boss", "DELETE", at+"/team/"+budi, "", 204)
	w.do("budi", "GET", at+"/team", "").want(403)

	until := w.clock.now().AddDate(0, 1, 0).Format(time.RFC3339)
	g := id(do(w, "head", "POST", base+"/grants", `{"user":"`+budi+`","group":"HIV","until":"`+until+`","why":"mendampingi pengobatan"}`, 201))
	do(w, "head", "POST", base+"/grants/renewals", `{"grants":["`+g+`"],"until":"`+until+`"}`, 200)
	do(w, "head", "GET", base+"/expiries", "", 200)
	do(w, "dpo", "GET", base+"/grants", "", 200)
	do(w, "head", "DELETE", base+"/grants/"+g, "", 204)

	w.token("budi", "read", "write", "stepup")
	glass := id(do(w, "budi", "POST", at+"/break-glass", `{"reason":"keadaan darurat","why":"anak demam tinggi, perlu riwayat obat"}`, 201))
	do(w, "dpo", "GET", base+"/emergencies", "", 200)
	do(w, "dpo", "POST", at+"/break-glass/"+glass+"/review", `{"verdict":"dapat dibenarkan","words":"sesuai keadaan malam itu"}`, 200)
	var notices struct{ Items []access.Notice }
	do(w, "dpo", "GET", base+"/notices", "", 200).into(&notices)
	if len(notices.Items) != 1 {
		t.Fatalf("notices %+v", notices)
	}
	do(w, "dpo", "DELETE", base+"/notices/"+notices.Items[0].ID, "", 204)

	do(w, "budi", "GET", base+"/users/"+budi+"/logins", "", 200)
	do(w, "sari", "DELETE", base+"/users/"+budi+"/logins", "", 204)
	do(w, "sari", "DELETE", base+"/users/"+budi+"/logins/"+strings.Repeat("a", 32), "", 204)
	var factor access.SecondFactor
	do(w, "", "POST", base+"/second-factor", `{"login":"desk","password":"`+password+`"}`, 201).into(&factor)
	code, err := totp.GenerateCode(factor.Secret, w.clock.now())
	if err != nil {
		t.Fatal(err)
	}
	do(w, "", "POST", base+"/second-factor/confirm", `{"login":"desk","password":"`+password+`","first":"`+code+`"}`, 200)

	do(w, "sari", "PUT", base+"/second-factor/policy", `{"roles":["kepala balai"]}`, 204)
	if got := do(w, "sari", "GET", base+"/second-factor/policy", "", 200).Body.String(); !strings.Contains(got, "kepala balai") {
		t.Errorf("policy %s", got)
	}
	w.do("head", "GET", base+"/cases", "").want(403) // the rule binds tokens too
	do(w, "sari", "PUT", base+"/second-factor/policy", `{"roles":[]}`, 204)
	do(w, "boss", "GET", at+"/looks", "", 200)
	r := id(do(w, "dpo", "POST", at+"/requests", `{"kind":"salinan","from":"wali","words":"minta salinan berkas anak"}`, 201))
	do(w, "dpo", "GET", base+"/requests", "", 200)
	do(w, "dpo", "GET", at+"/requests/"+r+"/changes", "", 200)
	do(w, "dpo", "POST", at+"/requests/"+r+"/answer", `{"answer":"salinan diserahkan langsung"}`, 409)
	do(w, "dpo", "POST", at+"/requests/"+r+"/answer", `{"refused":true,"answer":"pemohon bukan walinya"}`, 200)
	w.do("dpo", "GET", at+"/restriction", "").want(404)
	do(w, "dpo", "PUT", at+"/restriction", `{"why":"diminta oleh wali"}`, 200)
	do(w, "dpo", "GET", at+"/restriction", "", 200)
	do(w, "dpo", "DELETE", at+"/restriction", "", 204)
	w.do("dpo", "GET", at+"/hold", "").want(404)
	do(w, "dpo", "PUT", at+"/hold", `{"needed":"pengadilan negeri, perkara perwalian","paper":"W12/77"}`, 200)
	do(w, "dpo", "GET", at+"/hold", "", 200)
	do(w, "dpo", "DELETE", at+"/hold", "", 204)

	breach := fmt.Sprintf(`{"kinds":["identitas"],"how":"telepon petugas hilang dengan sesi terbuka","known":%q,"from":%q,"to":%q}`,
		w.clock.now().Format(time.RFC3339), w.clock.now().Add(-time.Hour).Format(time.RFC3339), w.clock.now().Format(time.RFC3339))
	a := do(w, "dpo", "POST", base+"/incidents", breach, 201)
	incident := base + "/incidents/" + id(a)
	do(w, "dpo", "PATCH", incident, `{"measures":"sesi diakhiri"}`, 200, ifMatch(a.Header().Get("ETag")))
	do(w, "dpo", "GET", base+"/incidents", "", 200)
	var who struct{ Items []privacy.Affected }
	do(w, "dpo", "GET", incident+"/affected", "", 200).into(&who)
	if len(who.Items) != 1 || who.Items[0].Name != "S.R." && who.Items[0].Name != "S. R." {
		t.Errorf("affected %+v", who)
	}

	closed := w.row("0000000000000000000000000000c002", domain.Closed, "boss")
	ask := `{"reason":"permintaan penerima manfaat","letter":"12/2026"}`
	e := base + "/erasures/" + id(do(w, "head", "POST", closed+"/erasure", ask, 201))
	do(w, "dpo", "PUT", e+"/spared", `{"traces":[]}`, 200)
	do(w, "dpo", "DELETE", e, "", 204)
	e = base + "/erasures/" + id(do(w, "head", "POST", closed+"/erasure", ask, 201))
	w.do("head", "POST", e+"/confirm", "").want(403)
	var done privacy.Erasure
	do(w, "dpo", "POST", e+"/confirm", "", 200).into(&done)
	if done.Done.IsZero() || done.Gone.Sub(done.Done) != privacy.BackupsKept || w.store.Count(table.Persons) != 1 {
		t.Errorf("erased: %+v", done)
	}
	do(w, "dpo", "GET", base+"/erasures", "", 200)

	own := w.open()
	consent := id(do(w, "budi", "POST", own+"/consents",
		`{"scope":"processing","purpose":"layanan","how":"written","givenBy":"guardian"}`, 201))
	do(w, "budi", "POST", own+"/consents/"+consent+"/withdraw", "", 200)
	var withdrawals struct{ Items []struct{ Number string } }
	do(w, "dpo", "GET", base+"/withdrawals", "", 200).into(&withdrawals)
	do(w, "dpo", "POST", base+"/data-subjects/search", `{"number":"`+withdrawals.Items[0].Number+`"}`, 200)
	do(w, "dpo", "POST", own+"/basis", `{"basis":"legal duty","why":"penetapan pengadilan"}`, 204)
}

func TestBadWordsOfPrivacy(t *testing.T) {
	w := guarded(t)
	at := w.row("0000000000000000000000000000c001", domain.Open, "boss")
	w.token("budi", "read", "write", "stepup")
	later := w.clock.now().Add(time.Hour).Format(time.RFC3339)
	user := string(w.users["budi"].ID)
	for name, tt := range map[string]struct {
		login, method, path, body, fault string
	}{
		"team: no part":             {"boss", "POST", at + "/team", `{"user":"` + user + `","as":"raja"}`, "body.as"},
		"team: an admin":            {"boss", "POST", at + "/team", `{"user":"` + string(w.users["sari"].ID) + `","as":"perawat"}`, "body.user"},
		"grant: no group":           {"head", "POST", base + "/grants", `{"user":"` + user + `","group":"X","until":"2027-01-01T00:00:00Z","why":"mendampingi pengobatan"}`, "body.group"},
		"grant: past":               {"head", "POST", base + "/grants", `{"user":"` + user + `","group":"HIV","until":"2020-01-01T00:00:00Z","why":"mendampingi pengobatan"}`, "body.until"},
		"glass: no reason":          {"budi", "POST", at + "/break-glass", `{"reason":"iseng","why":"ingin tahu saja isi kasusnya"}`, "body.reason"},
		"glass: few words":          {"budi", "POST", at + "/break-glass", `{"reason":"lainnya","why":"perlu"}`, "body.why"},
		"request: no kind":          {"dpo", "POST", at + "/requests", `{"kind":"x","from":"wali","words":"minta"}`, "body.kind"},
		"request: tomorrow":         {"dpo", "POST", at + "/requests", `{"kind":"salinan","from":"wali","words":"minta","at":"` + later + `"}`, "body.at"},
		"restriction: few words":    {"dpo", "PUT", at + "/restriction", `{"why":"ya"}`, "body.why"},
		"hold: no paper":            {"dpo", "PUT", at + "/hold", `{"needed":"pengadilan negeri"}`, "body.paper"},
		"erasure: no letter":        {"head", "POST", at + "/erasure", `{"reason":"masa simpan habis","letter":" "}`, "body.letter"},
		"alerts: two addresses":     {"sari", "PUT", base + "/me/alerts", `{"mail":"a@balai.test, b@balai.test"}`, "body.mail"},
		"alerts: no number":         {"sari", "PUT", base + "/me/alerts", `{"phone":"112"}`, "body.phone"},
		"policy: no role":           {"sari", "PUT", base + "/second-factor/policy", `{"roles":["raja"]}`, "body.roles"},
		"incident: not known":       {"dpo", "POST", base + "/incidents", `{"kinds":["x"],"how":"telepon petugas hilang di jalan","known":"2020-01-01T00:00:00Z","from":"2020-01-01T00:00:00Z","to":"2020-01-01T00:00:00Z"}`, "body.kinds"},
		"incident: ends before":     {"dpo", "POST", base + "/incidents", `{"kinds":["anak"],"how":"telepon petugas hilang di jalan","known":"2020-01-01T00:00:00Z","from":"2020-01-02T00:00:00Z","to":"2020-01-01T00:00:00Z"}`, "body.to"},
		"second factor: wrong code": {"", "POST", base + "/second-factor/confirm", `{"login":"desk","password":"` + password + `","first":"1"}`, "body.first"},
	} {
		t.Run(name, func(t *testing.T) {
			w.in(t).do(tt.login, tt.method, tt.path, tt.body).want(422).fault(tt.fault)
		})
	}
	w.do("", "POST", base+"/second-factor", `{"login":"desk","password":"salah sekali ini"}`).want(401)
	if w.store.Count(table.Requests)+w.store.Count(table.BreakGlass)+w.store.Count(table.Grants)+w.store.Count(table.Incidents) != 0 {
		t.Error("bad words left something behind")
	}
}

// No call of the people's features tells an admin IT anything of a case.
func TestAdminITSeesNoCase(t *testing.T) {
	w := guarded(t)
	at := w.row("0000000000000000000000000000c001", domain.Closed, "boss")
	w.token("sari", "read", "write", "handoff", "node", "stepup")
	document := w.spec()
	var words map[string]json.RawMessage
	for path, ops := range document.Paths {
		for method := range ops {
			rest, ok := strings.CutPrefix(path, base+"/cases/{id}")
			if !ok || method != "get" || strings.Contains(rest, "{") {
				continue
			}
			a := w.do("sari", http.MethodGet, at+rest, "")
			if a.Code != 403 && a.Code != 404 && a.Code != 422 {
				t.Errorf("%s: %d %s", path, a.Code, a.Body)
			}
			if strings.Contains(a.Body.String(), "Rahayu") || json.Unmarshal(a.Body.Bytes(), &words) != nil {
				t.Errorf("%s says %s", path, a.Body)
			}
		}
	}
	for _, path := range []string{"/emergencies", "/requests", "/erasures", "/incidents", "/grants"} {
		w.do("sari", "GET", base+path, "").want(403)
	}
}

// losePassword plays a revert that has lost the newest password of an account.
func (w *world) losePassword(login, later string) {
	w.t.Helper()
	id, ctx, rules := w.users[login].ID, w.t.Context(), w.accounts.PasswordRules()
	setPassword := func(old, password string) {
		if err := w.accounts.SetPassword(ctx, domain.Actor{User: id}, id, old, password); err != nil {
			w.t.Fatal(err)
		}
	}
	setPassword(password, later)
	var lost revocation.Effect
	err := w.store.View(func(tx domain.Tx) (err error) {
		lost, _, err = rules.Read(tx, revocation.Subject("password", string(id)))
		return err
	})
	if err != nil {
		w.t.Fatal(err)
	}
	setPassword(later, password)
	if err := rules.Apply(ctx, lost); err != nil {
		w.t.Fatal(err)
	}
}
