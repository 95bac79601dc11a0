package browser_test

import (
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func TestTheAdminSeesWhatANewBalaiLacks(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	p := open(t, nodetest.Start(t, nil, "SRK").Of("SRK"))
	p.signIn("admin")
	for name, path := range map[string]string{"readiness-today": "/", "readiness-balai": "/pantau/SRK"} {
		p.visit(path)
		p.see("Belum ada kunci pemulihan")
		p.see("serasi setup")
		p.shootBoth(name)
		p.faultless("id")
	}
}
