package org.personalcontainers.lab.image;

import java.util.List;
import java.util.SortedMap;
import org.personalcontainers.lab.real.CpuArchitecture;

/** One component of an image and its source. */
sealed interface ImagePart {
  /** Returns a short description. */
  String describe();

  /** Returns the Debian packages that this part needs. */
  default List<String> packages() {
    return List.of();
  }

  /**
   * A Go module, built like its upstream release, without cgo.
   *
   * @param sum the hash from Go's checksum database
   * @param tags the build tags
   * @param programs the packages to build, such as ./cmd/podinfo
   * @param files source files to copy unchanged
   */
  record GoModule(
      String module,
      String version,
      String sum,
      String linkerFlags,
      List<String> tags,
      List<FileCopy> programs,
      List<FileCopy> files)
      implements ImagePart {
    public GoModule {
      tags = List.copyOf(tags);
      programs = List.copyOf(programs);
      files = List.copyOf(files);
    }

    GoModule(
        String module,
        String version,
        String sum,
        String linkerFlags,
        List<FileCopy> programs,
        List<FileCopy> files) {
      this(module, version, sum, linkerFlags, List.of(), programs, files);
    }

    @Override
    public String describe() {
      return "Go module " + module + " " + version;
    }
  }

  /** A Go module in which one file is replaced, for a module that has no main package. */
  record GoMain(GoModule module, String file, String source) implements ImagePart {
    @Override
    public String describe() {
      return module.describe() + " with our own main package";
    }
  }

  /**
   * One file from a PyPI wheel for one architecture.
   *
   * @param platform the wheel's platform tag
   */
  record Wheel(
      String project,
      String version,
      CpuArchitecture architecture,
      String platform,
      Sha256 wheel,
      FileCopy file,
      Sha256 content)
      implements ImagePart {
    @Override
    public String describe() {
      return "Python wheel " + project + " " + version;
    }
  }

  /**
   * Files from a Debian package or its dependencies. Programs are copied with their shared
   * libraries.
   *
   * @param upstream the upstream version; the newest Debian revision of it is used
   * @param files the files or whole directories to copy
   */
  record DebianPackage(String name, String upstream, List<FileCopy> files) implements ImagePart {
    public DebianPackage {
      files = List.copyOf(files);
    }

    @Override
    public String describe() {
      return "Debian package " + name + " " + upstream;
    }

    @Override
    public List<String> packages() {
      return List.of(name + "=" + upstream + "*");
    }
  }

  /** A package from the next Debian release, with that release's libraries. */
  record NextDebianPackage(DebianPackage contents) implements ImagePart {
    @Override
    public String describe() {
      return contents.describe() + " from " + DebianDownloader.NEXT_SUITE;
    }
  }

  /**
   * Packages from npm, installed in /usr/local without their install scripts.
   *
   * @param versions the version of each package
   * @param overrides versions of dependencies that replace the declared ones
   */
  record NpmPackages(SortedMap<String, String> versions, SortedMap<String, String> overrides)
      implements ImagePart {
    @Override
    public String describe() {
      return "npm packages " + versions;
    }
  }

  /** One file of a conda-forge package, without its dependencies. */
  record CondaPackage(String name, String version, FileCopy file) implements ImagePart {
    @Override
    public String describe() {
      return "conda-forge package " + name + " " + version;
    }
  }

  /** The CA certificate bundle at its standard path. */
  record CaCertificates() implements ImagePart {
    @Override
    public String describe() {
      return "CA certificates";
    }

    @Override
    public List<String> packages() {
      return List.of("ca-certificates");
    }
  }

  /** Busybox, for images whose upstream is based on Alpine. */
  record Busybox() implements ImagePart {
    @Override
    public String describe() {
      return "busybox";
    }

    @Override
    public List<String> packages() {
      return List.of("busybox-static");
    }
  }

  /** An empty directory that any user can write to. All files in an image belong to root. */
  record WritableDirectory(String path) implements ImagePart {
    @Override
    public String describe() {
      return path;
    }
  }

  /** A small text file. It is executable if it starts with #!. */
  record TextFile(String path, String content) implements ImagePart {
    @Override
    public String describe() {
      return path;
    }

    boolean isScript() {
      return content.startsWith("#!");
    }
  }
}
