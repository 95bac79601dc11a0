package pages_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/webtest"
	"serasi/node/web/parts/formparts"
)

func TestAnIncompleteSafetyPlanIsRefusedAtItsFields(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Siti")).ID)
	typed := []string{"tanda", "Malam hari", "tenang", "Berdoa", "lanjut", formparts.AndSign}
	refused := w.Post(at+"/formulir/"+forms.SafetyPlan+"/rencana", typed...)
	w.See(refused, `href="#f-teman"`, `id="f-teman"`, "Malam hari</textarea>", `value="`+formparts.AndSign+`"`)

	action := at + "/formulir/" + webtest.Between(refused.HTML, `action="`+at+"/formulir/", `"`)
	signed := w.Post(action, append(typed, "_versi", refused.Seen(), "teman", "Joko")...)
	if signed.Request.URL.Path != at {
		t.Errorf("the completed plan leads to %s, %d", signed.Request.URL.Path, signed.StatusCode)
	}
}

func TestARefusedSignatureOpensTheSectionThatLacksAnAnswer(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Siti")).ID)
	refused := w.Post(at+"/formulir/"+forms.Rapid+"/kebutuhan", "diberi", "Selimut", "lanjut", formparts.AndSign)
	w.See(refused, `href="#f-bunuh_diri"`, `name="bunuh_diri"`, "Kesimpulan: Putusan")
	w.SeeNone(refused, `name="diberi"`)
}
