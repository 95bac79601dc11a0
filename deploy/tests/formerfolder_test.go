package tests_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/tests/nodetest/hosts"
	"serasi/testdata/long"
)

// The node's service sees no home folder, and may write only inside its data folder.
func TestTheSheetFileAndAFormerFolderUnderSystemd(t *testing.T) {
	long.Test(t)
	hosts.NeedDebian(t)
	m := install(t, twoPackages(t))
	m.enterPractice()
	m.Run("serasi init --code SRK --zone WIB --officer A.key.pub --key-protection disk --sheet /root/sheet -o json >made")
	m.makeAdmin()
	m.fails("serasi doctor", "the file /root/sheet exists")
	m.until(time.Minute, "the first backup", func() bool {
		_, err := m.Try("ls /var/lib/serasi/backups/SRK-*.age")
		return err == nil
	})

	const former = "serasi.former-20270103-093000"
	m.Run("systemctl stop serasi && mv /var/lib/serasi /var/lib/" + former)
	restore := "serasi restore /var/lib/" + former + "/backups/SRK-*.age --recovery /root/sheet --no-input 2>&1"
	m.says(restore, "is now in /var/lib/serasi/set-aside")
	m.until(time.Minute, "the restored node to answer", func() bool {
		status, _ := m.Try("serasi status -o json") // it is not ready until the officers have recovered its ledger
		return strings.Contains(status, `"ready"`)
	})
	m.Run("test ! -e /var/lib/" + former)
	const home = "/var/lib/serasi/set-aside"
	m.Run("test -s " + home + "/" + former + "/node.db && test -z \"$(find " + home + " ! -user serasi)\"")
}
