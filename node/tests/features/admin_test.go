package features_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/server/admin"
)

func errorOf[T any](_ T, err error) error { return err }

// The service has no dependency but Allow, so a use case that went on after the refusal would panic.
func TestEachUseCaseAsksForItsPermissionAndStopsAtARefusal(t *testing.T) {
	var asked []domain.Action
	s := admin.New(admin.Config{Allow: func(_ context.Context, _ domain.Actor, act domain.Action) error {
		asked = append(asked, act)
		return domain.Forbidden
	}})
	ctx, by, matter := t.Context(), domain.Actor{User: "u"}, membership.Matter{Act: membership.SetBack}
	verifyAs := func(role domain.Role) error {
		_, _, err := s.VerifyTrail(ctx, domain.Actor{User: "u", Roles: []domain.Role{role}})
		return err
	}
	for name, tt := range map[string]struct {
		want domain.Action
		call func() error
	}{
		"Status":  {domain.ReadStatus, func() error { return errorOf(s.Status(ctx, by)) }},
		"Checkup": {domain.ReadStatus, func() error { return errorOf(s.Checkup(ctx, by)) }},
		"Members": {domain.ReadStatus, func() error { return errorOf(s.Members(ctx, by)) }},
		"Realm":   {domain.ReadStatus, func() error { return errorOf(s.Realm(ctx, by)) }},
		"Events":  {domain.ReadStatus, func() error { return errorOf(s.Events(ctx, by, 1, 10)) }},
		"Head":    {domain.ReadStatus, func() error { return errorOf(s.Head(ctx, by)) }},

		"CheckupAsAdmin":      {domain.ManageNode, func() error { return errorOf(s.CheckupAsAdmin(ctx, by)) }},
		"MembersAsAdmin":      {domain.ManageNode, func() error { return errorOf(s.MembersAsAdmin(ctx, by)) }},
		"Tail":                {domain.ManageNode, func() error { return errorOf(s.Tail(ctx, by)) }},
		"ExportBackup":        {domain.ManageNode, func() error { return errorOf(s.ExportBackup(ctx, by, "")) }},
		"Estate":              {domain.ManageNode, func() error { return errorOf(s.Estate(ctx, by, "MGL")) }},
		"Invite":              {domain.ManageNode, func() error { return errorOf(s.Invite(ctx, by, "MGL", 1)) }},
		"WithdrawInvitations": {domain.ManageNode, func() error { return s.WithdrawInvitations(ctx, by, "MGL") }},
		"NameOfficers":        {domain.ManageNode, func() error { return s.NameOfficers(ctx, by, nil) }},
		"Motion":              {domain.ManageNode, func() error { return errorOf(s.Motion(ctx, by, matter)) }},
		"Sign":                {domain.ManageNode, func() error { return errorOf(s.Sign(ctx, by, matter, membership.Signature{})) }},
		"VerdictMotion":       {domain.ManageNode, func() error { return errorOf(s.VerdictMotion(ctx, by, matter)) }},
		"SignVerdict":         {domain.LeaveGroup, func() error { return errorOf(s.SignVerdict(ctx, by, matter, "", "{}")) }},

		"VerifyTrail by the IT admin": {domain.ManageNode, func() error { return verifyAs(domain.AdminIT) }},
		"VerifyTrail by an auditor":   {domain.ReadAudit, func() error { return verifyAs(domain.Auditor) }},
	} {
		asked = nil
		if err := tt.call(); !errors.Is(err, domain.Forbidden) {
			t.Errorf("%s returned %v, want the refusal", name, err)
		}
		if !slices.Equal(asked, []domain.Action{tt.want}) {
			t.Errorf("%s asked for %q, want only %q", name, asked, tt.want)
		}
	}
}

func TestVerdictsRefuseOtherMatters(t *testing.T) {
	s := admin.New(admin.Config{Allow: func(context.Context, domain.Actor, domain.Action) error { return nil }})
	by, admission := domain.Actor{User: "u"}, membership.Matter{Act: "activate", Code: "MGL"}
	if _, err := s.VerdictMotion(t.Context(), by, admission); !errors.Is(err, domain.NotFound) {
		t.Errorf("the motion to admit a balai: got %v, want NotFound", err)
	}
	if _, err := s.SignVerdict(t.Context(), by, admission, "MGL", "{}"); !errors.Is(err, domain.NotFound) {
		t.Errorf("a signature to admit a balai: got %v, want NotFound", err)
	}
}
