---
- name: Gather package facts
  ansible.builtin.package_facts:
    manager: auto

# Docker does not start if an option is set both as a flag and in daemon.json.
- name: Check for existing Docker log flags
  ansible.builtin.command: >-
    grep -qRs -e --log- /etc/default/docker /etc/systemd/system/docker.service
    /etc/systemd/system/docker.service.d /usr/lib/systemd/system/docker.service.d
  register: docker_log_flags
  changed_when: false
  failed_when: false
  check_mode: false

# The agent package writes the same file, but it is installed after Docker has started.
- name: Limit the size of container logs
  when:
    - "'docker-ce' not in ansible_facts.packages"
    - "'docker.io' not in ansible_facts.packages"
    - "'docker' not in ansible_facts.packages"
    - docker_log_flags.rc != 0
  block:
    - name: Create /etc/docker
      ansible.builtin.file:
        path: /etc/docker
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: Write daemon.json unless it exists
      ansible.builtin.copy:
        content: |
          {"log-opts": {"max-size": "10m", "max-file": "3"}}
        dest: /etc/docker/daemon.json
        force: false
        owner: root
        group: root
        mode: "0644"

# Debian's packages would replace docker-ce while containers are running.
- name: Install Docker Engine and its CLI
  ansible.builtin.include_role:
    name: packages
    tasks_from: distribution
  vars:
    packages_required: "{{ docker_packages }}"
  when: "'docker-ce' not in ansible_facts.packages"

- name: Start and enable Docker
  ansible.builtin.service:
    name: docker
    state: started
    enabled: true

- name: Look for the kernel command line of a Raspberry Pi
  ansible.builtin.stat:
    path: /boot/firmware/cmdline.txt
  register: docker_cmdline

# Raspberry Pi OS disables the memory cgroup, so memory limits have no effect.
- name: Enable the memory cgroup from the next boot
  ansible.builtin.replace:
    path: /boot/firmware/cmdline.txt
    regexp: '\A(?!.*\bcgroup_enable=memory\b)(.*\S)'
    replace: '\1 cgroup_enable=memory'
  when: docker_cmdline.stat.exists
