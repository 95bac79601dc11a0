// Package check holds the manifests to the API types of Kubernetes, from which its schemas are
// generated. It is a module of its own, so that the program does not depend on them.
package check

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/json"
)

// check decodes as the API server does with strict field validation.
func check(manifest string) error {
	scheme, groups := runtime.NewScheme(), runtime.NewSchemeBuilder(core.AddToScheme, apps.AddToScheme, networking.AddToScheme)
	if err := groups.AddToScheme(scheme); err != nil {
		return err
	}
	strict := json.NewSerializerWithOptions(json.DefaultMetaFactory, scheme, scheme, json.SerializerOptions{Yaml: true, Strict: true})
	for text := range strings.SplitSeq(manifest, "\n---\n") {
		object, kind, err := strict.Decode([]byte(text), nil, nil)
		if err != nil {
			return err
		}
		var pod core.PodSpec
		switch o := object.(type) {
		case *core.Pod:
			pod = o.Spec
		case *apps.StatefulSet:
			pod = o.Spec.Template.Spec
		default:
			continue
		}
		if policy := pod.SecurityContext.FSGroupChangePolicy; policy == nil || *policy != core.FSGroupChangeOnRootMismatch {
			return fmt.Errorf("%s: each mount would open the key files to the group", kind.Kind)
		}
	}
	return nil
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestManifestsFitTheVersionTheyName(t *testing.T) {
	minor := regexp.MustCompile(`k8s.io/api v0\.(\d+)`).FindStringSubmatch(read(t, "go.mod"))[1]
	files, err := filepath.Glob("../*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if len(files) == 0 {
		t.Fatal("found no manifests")
	}
	for _, file := range files {
		if !strings.Contains(read(t, file), "# For Kubernetes 1."+minor+" ") {
			t.Errorf("%s does not name version 1.%s", file, minor)
		}
		if err := check(read(t, file)); err != nil {
			t.Errorf("%s: %v", file, err)
		}
	}
}

func TestFaultsAreNoticed(t *testing.T) {
	for right, wrong := range map[string]string{"runAsUser": "runAsuser", "apps/v1": "apps/v1beta2", "1Gi": "1GB", "OnRootMismatch": "Always"} {
		if check(strings.ReplaceAll(read(t, "../serasi.yaml"), right, wrong)) == nil {
			t.Errorf("%s is not noticed", wrong)
		}
	}
}
