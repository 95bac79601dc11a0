package federationcmd

import (
	"context"
	"os"

	"serasi/node/client"
	"serasi/node/server/member"
)

// withdrawInvitations also deletes the invitation in file, which invite --wait would otherwise take up again.
func (a Commands) withdrawInvitations(ctx context.Context, c *client.Client, code, file string) error {
	a.NameField("path.code", "CODE")
	refusal := c.WithdrawInvitations(ctx, code)
	if invited, _ := findMember(ctx, c, code); asksToJoin(invited) { // only advice, so its error must not hide the result
		a.Tell(a.T("%s sudah meminta bergabung dengan sebuah undangan. Beri tahu admin pusat bila permintaan itu tidak boleh disetujui.",
			"%s has already used an invitation to ask to join. Tell the federation officers if they must not approve that request."), code)
	}
	if refusal != nil {
		return refusal
	}
	text, _ := os.ReadFile(file) // most invitations have no file here
	saved, err := member.ReadInvitation(string(text))
	if err == nil && string(saved.Code) == code {
		if err := os.Remove(file); err != nil {
			return err
		}
	}
	a.Tell(a.T("Server ini kini menolak undangannya untuk %s. "+
		"Balai lain tidak diberi tahu, jadi admin pusat tetap harus mencocokkan kode verifikasi.",
		"This node now refuses its invitations for %s. "+
			"Other balai are not told, so the federation officers must still check the fingerprint."),
		code)
	withdrawn := struct {
		Code      string `json:"code"`
		Withdrawn bool   `json:"withdrawn"`
	}{code, true}
	return a.Facts(withdrawn)
}
