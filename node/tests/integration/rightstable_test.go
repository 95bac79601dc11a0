package integration_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest/virtual"
)

// Each endpoint names rights of the permission table, and no right is without a call.
func TestEveryCallIsInTheTable(t *testing.T) { virtual.Test(t, testEveryCallIsInTheTable) }

func testEveryCallIsInTheTable(t *testing.T) {
	acts, asked := meanings(t), map[string]bool{}
	for _, d := range sharedBench(t).endpoints() {
		for _, act := range d.rights {
			asked[act] = asked[act] || d.name != ""
			if act != "" && acts[act] == "" {
				t.Errorf("%s %s asks for %q, which is no right", d.method, d.path, act)
			}
		}
	}
	for act := range acts {
		if !asked[act] {
			t.Errorf("no call asks for %q", act)
		}
	}
}

// meanings are the rights with what they mean, as the table that people read says.
func meanings(t *testing.T) map[string]string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "..", "platform", "access", "testdata", "truth.txt"))
	if err != nil {
		t.Fatal(err)
	}
	out, said := map[string]string{}, ""
	for line := range strings.Lines(string(text)) {
		if words, ok := strings.CutPrefix(line, "# "); ok {
			said = strings.TrimSpace(words)
		}
		if f := strings.Split(line, "|"); len(f) > 3 && strings.TrimSpace(f[0]) != "action" {
			out[strings.TrimSpace(f[0])] = said
		}
	}
	return out
}

// nearest names the cases a role may do an act to, from the widest to the narrowest.
var nearest = []struct {
	rel  access.Relation
	word string
}{
	{access.NoRelation, "yes"}, {access.SameBalai, "balai"}, {access.OnDuty, "duty"}, {access.SameUnit, "unit"}, {access.InTeam, "team"},
	{access.Assigned, "lead"}, {access.Own, "own"},
}

// cellOf is what the guide says of a role and an act.
func cellOf(role domain.Role, act string) string {
	by := domain.Actor{User: "u", Roles: []domain.Role{role}}
	for _, near := range nearest {
		may := func(sure bool) bool {
			by.StepUp = sure
			return access.Authorizer{}.Rule(by, domain.Action(act), near.rel) == nil
		}
		switch {
		case may(false):
			return near.word
		case may(true):
			return near.word + " *"
		}
	}
	return "–"
}

const guideHead = `# Who may do what

This page shows the head what each role may do. One permission table applies to the pages, REST and the command line. Anything else is refused. The table is ` + "`node/platform/access/table.go`" + `;
this page is generated from it by ` + "`go test ./node/tests/integration -run TestGuideOfRights -update`" + `.

| entry | which cases it covers |
|---|---|
| yes | any, or none in particular |
| balai | a specific case of this balai |
| duty | any, while one is on duty |
| unit | those of one's unit. Accounts and cases without a unit form one unit |
| team | those one leads or helps with |
| lead | those one leads |
| own | those one leads, and what one did oneself |
| * | after authenticating again (step-up) |

`

const guideNarrow = `
## What narrows the table

- **Search cards.** *Find* shows only a card of a case that the user may not open. It has the number, stage, state, lead worker, sex, age and home regency.
  It also has a masked name (*S…mo W…jo*), because the front desk must tell apart two people with the same initials.
- **Confidentiality groups** are ABH, NAPZA, HIV and TPPO. A case joins a group when it gets one of that group's categories. The head gives grants. Only the head
  can take a case out of a group, and must give a reason.
- **Without the grant**, a user cannot find the group's cases, offers or letters. The person appears unknown. The case's worker is notified that somebody asked,
  and can merge the two records.
- **No grant is needed** by the lead worker. Until there is one, the user who opened the case needs none, if their role reads cases. Nor is one needed for
  *oversee*, *review* and *keep privacy*, or for *read audit* by an auditor or the data protection officer. These show no case content.
- **Duty.** The head or a supervisor says who is on duty. *Entrust* needs no grant, and shows only the urgency and initials of a case that waits for a worker.
  The worker who gets the case can read it.
- **Several cases of one person.** Leading one gives no access to another. A user who opens a new case without access to the former one sees only what they typed.
  The former lead worker is notified, unless the new case is more confidential.
  [A confidential case](../../../node/web/handbook/en/kasus-rahasia.md) never shows through another.
- **After a transfer**, *read case* ends.
  *Follow up* still shows the destination, the date, whom to call, the receipt and the consents. The remaining copy opens only
  by *export*, by *break glass*, or for the data protection officer when the person asks for a copy.
- **Sensitive parts of a case** (class *specific*) are hidden from team members who do not work with them. Confidential parts need the group's grant.
- **The other professions** never read a whole case.
  *Assist* gives [a limited view](../../../node/web/handbook/en/dampingan.md) until the case is closed or handed over.
- **Erasure** needs two people, and waits while a court needs the case.
- **Tokens** are limited to their scopes.

The OpenAPI document names the permissions of each REST call under ` + "`x-right`" + `. If it names several, the call needs one of them.
`

// The guide says what the program does.
func TestGuideOfRights(t *testing.T) {
	acts := meanings(t)
	roles := staffing.Roles
	var b strings.Builder
	b.WriteString(guideHead + "| permission |")
	for _, role := range roles {
		fmt.Fprintf(&b, " %s |", role)
	}
	b.WriteString("\n|---|" + strings.Repeat("---|", len(roles)) + "\n")
	names := slices.Sorted(maps.Keys(acts))
	for _, act := range names {
		fmt.Fprintf(&b, "| **%s**: %s |", act, strings.TrimSuffix(strings.ToLower(acts[act][:1])+acts[act][1:], "."))
		for _, role := range roles {
			fmt.Fprintf(&b, " %s |", cellOf(role, act))
		}
		b.WriteString("\n")
	}
	b.WriteString(guideNarrow)
	b.WriteString(guideOfPartnerRights())
	file := filepath.Join("..", "..", "..", "deploy", "guide", "reference/permissions.md")
	if *update {
		if err := os.WriteFile(file, []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if have, err := os.ReadFile(file); err != nil || string(have) != b.String() {
		t.Errorf("%s does not say what the program does: run go test ./node/tests/integration -run TestGuideOfRights -update (%v)", file, err)
	}
}
